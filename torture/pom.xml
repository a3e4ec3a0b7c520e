<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-torture</artifactId>
  <name>PhenixDB fault laboratory</name>
  <properties>
    <phenix.test.quick.folder>../sql-tests</phenix.test.quick.folder>
    <phenix.test.jit.long>${phenix.test.jit.optimizing}</phenix.test.jit.long>
  </properties>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-cluster</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- The generator of statements and the reference evaluator. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-sql-tests</artifactId><version>${project.version}</version></dependency>
    <!-- The tenant isolation test also runs through these ports. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-arrow</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-graphql</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- MPL-2.0, for tests alone. -->
    <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The class path of ./phenix torture: this jar and target/lib. -->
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
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
