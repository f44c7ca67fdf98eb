<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>org.quorumbook</groupId>
        <artifactId>quorumbook-repl</artifactId>
        <version>2.0.0</version>
    </parent>
    <artifactId>quorumbook-engine</artifactId>
    <name>Quorumbook: engine</name>
    <description>Runs the learner's Java and commands in an attempt at an exercise.</description>

    <dependencies>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-lessons</artifactId>
        </dependency>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-exercises</artifactId>
        </dependency>
        <dependency>
            <!-- Only for the learner's Java. -->
            <groupId>org.apache.curator</groupId>
            <artifactId>curator-recipes</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <!-- Only for agent JVMs: its SQL can run Java and read files. -->
            <groupId>com.h2database</groupId>
            <artifactId>h2</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.guava</groupId>
            <artifactId>guava</artifactId>
        </dependency>
        <dependency>
            <groupId>commons-codec</groupId>
            <artifactId>commons-codec</artifactId>
        </dependency>
        <dependency>
            <groupId>commons-cli</groupId>
            <artifactId>commons-cli</artifactId>
        </dependency>
        <!-- ZooKeeper's snapshot tool builds a DataTree, which needs it. -->
        <dependency>
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
            <version>${dropwizard-metrics.version}</version>
            <scope>runtime</scope>
        </dependency>
        <!-- Only for its table of character widths. -->
        <dependency>
            <groupId>org.jline</groupId>
            <artifactId>jline-terminal</artifactId>
        </dependency>
        <dependency>
            <groupId>org.snakeyaml</groupId>
            <artifactId>snakeyaml-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
        </dependency>
        <dependency>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm</artifactId>
        </dependency>
        <dependency>
            <groupId>org.fedorahosted.tennera</groupId>
            <artifactId>jgettext</artifactId>
        </dependency>
        <dependency>
            <groupId>io.javalin</groupId>
            <artifactId>javalin</artifactId>
        </dependency>
        <dependency>
            <groupId>gg.jte</groupId>
            <artifactId>jte-runtime</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>only-this-module</id>
            <activation>
                <property>
                    <name>only</name>
                    <value>engine</value>
                </property>
            </activation>
            <properties>
                <skipTests>false</skipTests>
            </properties>
        </profile>
    </profiles>
</project>
