<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-sql-tests</artifactId>
  <name>PhenixDB SQL tests</name>
  <dependencies>
    <!-- Oracles: a test corpus, a data generator and another database; never shipped. -->
    <dependency><groupId>net.hydromatic</groupId><artifactId>sql-logic-test</artifactId></dependency>
    <dependency><groupId>io.trino.tpch</groupId><artifactId>tpch</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
    <!-- Lists the parser's classes. -->
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId></dependency>
    <!-- The reference evaluator uses the binder and the scalar functions. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-executor</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-cluster</artifactId><scope>test</scope></dependency>
    <!-- Kubernetes' own schema, as classes. -->
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sqlline</groupId><artifactId>sqlline</artifactId><scope>test</scope></dependency>
    <!-- A transaction manager, and what it expects of its container. -->
    <dependency><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><scope>test</scope></dependency>
    <dependency><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId><version>2.0.1</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>3.6.3.Final</version><scope>test</scope></dependency>
    <!-- Private PostgreSQL and MariaDB servers, and their drivers. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
