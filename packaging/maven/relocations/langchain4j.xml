<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.phenixdb</groupId><artifactId>phenix-relocations</artifactId><version>0.1.0</version><relativePath>pom.xml</relativePath></parent>
  <artifactId>phenix-langchain4j</artifactId>
  <packaging>pom</packaging>
  <distributionManagement><relocation><version>${revision}</version></relocation></distributionManagement>
  <!-- Orders the build. -->
  <dependencies><dependency><groupId>io.phenixdb</groupId><artifactId>phenix-langchain4j</artifactId><version>${revision}</version><type>pom</type></dependency></dependencies>
</project>
