<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-graphql</artifactId>
  <name>PhenixDB GraphQL</name>
  <description>POST /graphql, with a schema that follows the catalog.</description>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <graphql-java.version>26.2</graphql-java.version>
  </properties>
  <dependencies>
    <!-- The launcher puts this module behind the server's class path. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.graphql-java</groupId><artifactId>graphql-java</artifactId><version>${graphql-java.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The class path of ./phenix server: the server's, this jar and target/lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>jspecify,reactive-streams</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
