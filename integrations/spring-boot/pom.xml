<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-spring-boot</artifactId>
  <name>PhenixDB starter for Spring Boot</name>
  <description>Vectors in Hibernate ORM and Spring Data JDBC.</description>
  <dependencies>
    <!-- The frameworks are the application's, and either may be absent. -->
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-jdbc</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
