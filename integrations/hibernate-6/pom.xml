<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-hibernate-6-tests</artifactId>
  <name>PhenixDB integrations: tests of Hibernate ORM 6.6</name>
  <description>Hibernate with the starter; not shipped.</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${hibernate6.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-spring-boot</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <!-- The tests are those of Hibernate 7. -->
    <testSourceDirectory>../hibernate/src/test/java</testSourceDirectory>
    <testResources>
      <testResource><directory>../hibernate/src/test/resources</directory></testResource>
    </testResources>
  </build>
</project>
