<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.example</groupId><artifactId>hosts</artifactId><version>1</version></parent>
  <artifactId>lean</artifactId>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-lean</artifactId><version>@project.version@</version></dependency>
  </dependencies>
</project>
