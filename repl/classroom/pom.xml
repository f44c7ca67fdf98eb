<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>org.quorumbook</groupId>
        <artifactId>quorumbook-repl</artifactId>
        <version>1.12.0</version>
    </parent>
    <artifactId>quorumbook-classroom</artifactId>
    <name>Quorumbook: classroom</name>
    <description>The teacher's side of a class: its server, its page, and the workflow that grades it.</description>

    <dependencies>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-workbook</artifactId>
        </dependency>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-grading</artifactId>
        </dependency>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-engine</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-workbook</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.quorumbook</groupId>
            <artifactId>quorumbook-grading</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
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
                    <value>classroom</value>
                </property>
            </activation>
            <properties>
                <skipTests>false</skipTests>
            </properties>
        </profile>
        <profile>
            <!-- PIT on the code that turns verdicts into points and exports. Most of that code is in grading, but many of its tests
                 are here, so one run has the classes and the tests of both modules. See docs/contributing/testing.md. -->
            <id>mutate-points</id>
            <properties>
                <targetTests>quorumbook.repl.batch.*,quorumbook.repl.grading.*</targetTests>
            </properties>
            <dependencies>
                <!-- The tests of grading need these. -->
                <dependency>
                    <groupId>com.networknt</groupId>
                    <artifactId>json-schema-validator</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.apache.maven.surefire</groupId>
                    <artifactId>surefire-report-parser</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.pitest</groupId>
                        <artifactId>pitest-maven</artifactId>
                        <version>1.30.2</version>
                        <dependencies>
                            <dependency>
                                <groupId>org.pitest</groupId>
                                <artifactId>pitest-junit5-plugin</artifactId>
                                <version>1.2.3</version>
                            </dependency>
                        </dependencies>
                        <executions>
                            <execution>
                                <phase>process-test-classes</phase>
                                <goals>
                                    <goal>mutationCoverage</goal>
                                </goals>
                            </execution>
                        </executions>
                        <configuration>
                            <crossModule>true</crossModule>
                            <additionalClasspathElements>${project.basedir}/../grading/target/test-classes</additionalClasspathElements>
                            <targetClasses>
                                <class>quorumbook.repl.grading.rubric.*</class>
                                <class>quorumbook.repl.grading.term.*</class>
                                <class>quorumbook.repl.grading.gradebook.*</class>
                                <class>quorumbook.repl.grading.format.*</class>
                                <class>quorumbook.repl.grading.result.*</class>
                                <class>quorumbook.repl.grading.imports.Authorship</class>
                                <class>quorumbook.repl.grading.imports.ClassWork</class>
                                <class>quorumbook.repl.grading.imports.HandIn*</class>
                                <class>quorumbook.repl.grading.imports.Problem</class>
                                <class>quorumbook.repl.grading.imports.Scope*</class>
                                <class>quorumbook.repl.grading.imports.Submitted</class>
                                <class>quorumbook.repl.grading.imports.Verdicts</class>
                                <class>quorumbook.repl.batch.ClassScore*</class>
                                <class>quorumbook.repl.batch.GradeClass</class>
                                <class>quorumbook.repl.batch.SiteSelection</class>
                            </targetClasses>
                            <!-- A surviving mutant runs every test that covers it, and these take seconds. -->
                            <excludedTestClasses>*IT,*.RandomTermsTest,*.MarkingServerTest,*.export.*</excludedTestClasses>
                            <!-- Surefire's settings would leave out the tag "slow", which has most tests of whole terms. -->
                            <parseSurefireConfig>false</parseSurefireConfig>
                            <argLine>${tests.jvm} ${tests.jvm.locale} -Dsample=true</argLine>
                            <jvmArgs>
                                <arg>-Dquorumbook.home=${maven.multiModuleProjectDirectory}</arg>
                            </jvmArgs>
                            <environmentVariables>
                                <HOME>${tests.home}</HOME>
                                <QUORUMBOOK_DATA>${tests.home}/data</QUORUMBOOK_DATA>
                                <QUORUMBOOK_STATE>${tests.home}/state</QUORUMBOOK_STATE>
                                <LC_ALL>${tests.locale}</LC_ALL>
                            </environmentVariables>
                            <threads>2</threads>
                            <outputFormats>HTML,XML</outputFormats>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
