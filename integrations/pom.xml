<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-integrations</artifactId>
  <packaging>pom</packaging>
  <name>PhenixDB integrations</name>
  <description>Libraries for frameworks, and tests with the real frameworks over an embedded database and a server.</description>

  <modules>
    <module>testing</module>
    <module>frameworks</module>
    <module>spring-boot</module>
    <module>hibernate</module>
    <module>hibernate-6</module>
    <module>documents</module>
    <module>embeddings</module>
    <module>langchain4j</module>
    <module>spring-ai</module>
    <module>junit</module>
    <module>s3</module>
    <module>migration</module>
    <module>replication</module>
    <module>arrow</module>
    <module>graphql</module>
  </modules>

  <properties>
    <!-- The libraries run in users' JVMs with the thin driver; their tests start databases. -->
    <maven.compiler.release>17</maven.compiler.release>
    <!-- Every test here starts a framework, a model or an object store. -->
    <phenix.test.all.long>true</phenix.test.all.long>

    <db-scheduler.version>16.7.1</db-scheduler.version>
    <hibernate6.version>6.6.56.Final</hibernate6.version>
    <hibernate.version>7.4.17.Final</hibernate.version>
    <jackson3.version>3.1.7</jackson3.version>
    <jooq.version>3.21.10</jooq.version>
    <langchain4j.version>1.24.0</langchain4j.version>
    <langchain4j-embeddings.version>1.19.0-beta29</langchain4j-embeddings.version>
    <s3proxy.version>4.1.0</s3proxy.version>
    <shedlock.version>7.10.1</shedlock.version>
    <spring-ai.version>2.0.2</spring-ai.version>
    <!-- The line of the Spring Framework that Spring AI is built on. -->
    <spring-ai.spring.version>7.0.9</spring-ai.spring.version>
    <spring-data-jdbc.version>4.2.0</spring-data-jdbc.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-documents</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${hibernate.version}</version></dependency>
      <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-jdbc</artifactId><version>${spring-data-jdbc.version}</version></dependency>
      <dependency><groupId>org.jooq</groupId><artifactId>jooq</artifactId><version>${jooq.version}</version></dependency>
      <dependency><groupId>org.jooq</groupId><artifactId>jooq-codegen</artifactId><version>${jooq.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><version>${liquibase.version}</version></dependency>
      <dependency><groupId>dev.langchain4j</groupId><artifactId>langchain4j-core</artifactId><version>${langchain4j.version}</version></dependency>
      <!-- Spring AI's own libraries name two versions of Jackson's parts. -->
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson3.version}</version></dependency>
      <dependency><groupId>org.springframework.ai</groupId><artifactId>spring-ai-vector-store</artifactId><version>${spring-ai.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
</project>
