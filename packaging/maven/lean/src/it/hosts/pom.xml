<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>hosts</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Each module writes its class path for the tests in io.phenixdb.sqltests.packaging.</description>
  <properties><mdep.outputFile>target/classpath.txt</mdep.outputFile></properties>
  <modules>
    <module>embedded</module>
    <module>old</module>
    <module>new</module>
    <module>lean</module>
    <module>lean-with-libraries</module>
  </modules>
</project>
