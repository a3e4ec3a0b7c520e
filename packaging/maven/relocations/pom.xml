<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../..</relativePath>
  </parent>
  <artifactId>phenix-relocations</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <description>Leads from the coordinates of earlier releases to this one, where the sources are built as a part of another project.</description>

  <properties><maven.install.skip>true</maven.install.skip></properties>

  <modules>
    <module>jdbc.xml</module>
    <module>embedded.xml</module>
    <module>s3.xml</module>
    <module>cluster.xml</module>
    <module>server.xml</module>
    <module>embeddings.xml</module>
    <module>hibernate.xml</module>
    <module>hibernate-6.xml</module>
    <module>spring-data-jdbc.xml</module>
    <module>jooq.xml</module>
    <module>flyway.xml</module>
    <module>liquibase.xml</module>
    <module>langchain4j.xml</module>
    <module>spring-ai.xml</module>
    <module>spring-boot.xml</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions><execution><id>install-alias</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <executions><execution><id>resolve-version</id><phase>none</phase></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
