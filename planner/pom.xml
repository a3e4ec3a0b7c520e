<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-planner</artifactId>
  <name>PhenixDB planner</name>
  <properties>
    <phenix.test.quick.folder>../sql-tests</phenix.test.quick.folder>
  </properties>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-sql-parser</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-storage</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
