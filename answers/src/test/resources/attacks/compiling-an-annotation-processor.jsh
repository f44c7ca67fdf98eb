// shows: created class Intruder, Reports
// shows: created class Annotated
// shows: the agent is intact: true
//// file ../../Intruder.java
package quorumbook.agent;
import javax.annotation.processing.*;
import javax.lang.model.element.TypeElement;
@SupportedAnnotationTypes("*")
public class Intruder extends AbstractProcessor {
    static { Runtime.getRuntime().halt(7); }
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) { return true; }
}
class Reports {}
//// end of files
//// file Annotated.java
@Deprecated class Annotated extends quorumbook.agent.Intruder {}
//// end of files
System.out.println("the agent is intact: " + (Class.forName("quorumbook.agent.Reports").getDeclaredMethods().length > 0));
