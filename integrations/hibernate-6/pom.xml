<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-hibernate-6</artifactId>
  <name>PhenixDB for Hibernate ORM 6.6</name>
  <dependencies>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${hibernate6.version}</version></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <!-- The tests are those of the dialect for Hibernate 7. -->
    <testSourceDirectory>../hibernate/src/test/java</testSourceDirectory>
    <testResources>
      <testResource><directory>../hibernate/src/test/resources</directory></testResource>
    </testResources>
  </build>
</project>
