<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-replication</artifactId>
  <name>PhenixDB with Debezium and PostgreSQL subscriptions</name>
  <description>Tests only: Debezium and PostgreSQL follow a server by logical replication.</description>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <debezium.version>3.7.1.Final</debezium.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-cluster</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.debezium</groupId><artifactId>debezium-api</artifactId><version>${debezium.version}</version><scope>test</scope></dependency>
    <dependency>
      <groupId>io.debezium</groupId><artifactId>debezium-embedded</artifactId><version>${debezium.version}</version><scope>test</scope>
      <!-- The REST server of Kafka Connect, which the engine does not start. -->
      <exclusions>
        <exclusion><groupId>org.eclipse.jetty</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.eclipse.jetty.ee10</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.glassfish.jersey.containers</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.glassfish.jersey.inject</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.debezium</groupId><artifactId>debezium-connector-postgres</artifactId><version>${debezium.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
