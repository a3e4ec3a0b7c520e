<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-cluster</artifactId>
  <name>PhenixDB on several machines</name>
  <description>Keeps a database on three or five machines with Apache Ratis; beside the embedded database on the class path.</description>
  <properties>
    <phenix.test.quick.folder>../sql-tests</phenix.test.quick.folder>
  </properties>
  <dependencies>
    <!-- Whoever uses this has the database already, in one jar or another. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-storage</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-executor</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
