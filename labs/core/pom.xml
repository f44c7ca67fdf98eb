<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>org.quorumbook</groupId>
        <artifactId>quorumbook-labs</artifactId>
        <version>2.0.0</version>
    </parent>
    <artifactId>quorumbook-core</artifactId>
    <name>Quorumbook: core</name>
    <description>Clusters, faults, histories, and the kit that exercises are written with.</description>

    <dependencies>
        <!-- Before ZooKeeper, which would bring an older commons-io. -->
        <dependency>
            <groupId>org.apache.commons</groupId>
            <artifactId>commons-compress</artifactId>
        </dependency>
        <dependency>
            <groupId>commons-codec</groupId>
            <artifactId>commons-codec</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.guava</groupId>
            <artifactId>guava</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
        </dependency>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers</artifactId>
        </dependency>
        <dependency>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>jna</artifactId>
        </dependency>
        <dependency>
            <!-- Histories are kept as JSON lines; it knows records, Optional and Instant by itself. -->
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <!-- docker-java's request class carries these annotations, and javac warns if it cannot find them. -->
            <groupId>org.immutables</groupId>
            <artifactId>value-annotations</artifactId>
            <version>2.12.3</version>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <!-- Only the file that carries the versions is filtered: pom.xml stays the single place of a version. -->
            <resource>
                <directory>src/main/resources</directory>
                <filtering>true</filtering>
                <includes>
                    <include>**/versions.properties</include>
                </includes>
            </resource>
            <resource>
                <directory>src/main/resources</directory>
                <excludes>
                    <exclude>**/versions.properties</exclude>
                </excludes>
            </resource>
        </resources>
        <pluginManagement>
            <plugins>
                <plugin>
                    <!-- mvn -pl labs/core javadoc:javadoc: the authors' reference, in target/reports/apidocs.
                         Only that command and the profile dist load this plugin. -->
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-javadoc-plugin</artifactId>
                    <version>3.12.0</version>
                    <configuration>
                        <!-- The packages of ApiListing.API_CLASS that are in this module. -->
                        <sourceFileIncludes>
                            <include>quorumbook/labs/*.java</include>
                            <include>quorumbook/labs/await/*.java</include>
                            <include>quorumbook/labs/cluster/*.java</include>
                            <include>quorumbook/labs/fault/*.java</include>
                            <include>quorumbook/labs/history/*.java</include>
                            <include>quorumbook/labs/history/invariant/*.java</include>
                            <include>quorumbook/labs/kit/*.java</include>
                            <include>quorumbook/labs/linearizability/*.java</include>
                            <include>quorumbook/labs/observe/*.java</include>
                            <include>quorumbook/labs/probe/*.java</include>
                            <include>quorumbook/labs/program/*.java</include>
                            <include>quorumbook/labs/workload/*.java</include>
                            <!-- Those packages' signatures name types that are nested in these records. Javadoc 17 crashes
                                 on such a type unless the record is included. -->
                            <include>quorumbook/labs/output/ClientCall.java</include>
                            <include>quorumbook/labs/output/ClientSettings.java</include>
                            <include>quorumbook/labs/output/OutputEntry.java</include>
                            <include>quorumbook/labs/output/ProgramLog.java</include>
                            <include>quorumbook/labs/output/package-info.java</include>
                        </sourceFileIncludes>
                        <doctitle>The exercise kit of Quorumbook ${project.version}</doctitle>
                        <windowtitle>Quorumbook's exercise kit</windowtitle>
                        <bottom>Only the types in released-api.txt are stable.</bottom>
                        <locale>en</locale>
                        <!-- A broken link is an error. -->
                        <doclint>all,-missing</doclint>
                        <detectJavaApiLink>false</detectJavaApiLink>
                        <detectOfflineLinks>false</detectOfflineLinks>
                        <notimestamp>true</notimestamp>
                        <use>false</use>
                        <quiet>true</quiet>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For the tests of the exercises. Maven looks for this jar even when tests are skipped. -->
                        <id>test-helpers</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <skip>false</skip>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The package for teachers has the reference as docs/api. -->
            <id>dist</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>authors-reference</id>
                                <phase>prepare-package</phase>
                                <goals>
                                    <goal>javadoc-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <id>only-this-module</id>
            <activation>
                <property>
                    <name>only</name>
                    <value>core</value>
                </property>
            </activation>
            <properties>
                <skipTests>false</skipTests>
            </properties>
        </profile>
    </profiles>
</project>
