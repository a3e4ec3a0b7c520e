<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.example</groupId><artifactId>hosts</artifactId><version>1</version></parent>
  <artifactId>lean-with-libraries</artifactId>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-lean</artifactId><version>@project.version@</version></dependency>
    <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>@icu4j.version@</version></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>@bouncycastle.version@</version></dependency>
    <dependency>
      <groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId><version>@chronicle-queue.version@</version>
      <exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>@snappy.version@</version></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>@lz4.version@</version></dependency>
  </dependencies>
</project>
