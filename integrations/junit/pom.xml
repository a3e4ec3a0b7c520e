<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-junit</artifactId>
  <name>PhenixDB for JUnit</name>

  <properties>
    <!-- The last releases that run on JUnit 5. -->
    <spring6.version>6.2.19</spring6.version>
    <spring-boot3.version>3.5.16</spring-boot3.version>
    <!-- The test databases bring a logger of their own. -->
    <phenix.test.module.flags>-Dorg.springframework.boot.logging.LoggingSystem=none</phenix.test.module.flags>
  </properties>

  <dependencies>
    <!-- JUnit, Spring and the driver are the application's. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring6.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-jdbc</artifactId><version>${spring6.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${spring6.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><scope>test</scope></dependency>
    <!-- The engine of the tests is not shaded, and needs a newer one than Spring brings. -->
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-commons</artifactId><version>${micrometer.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><version>${spring-boot3.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test-autoconfigure</artifactId><version>${spring-boot3.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
