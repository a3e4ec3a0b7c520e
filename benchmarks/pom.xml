<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-benchmarks</artifactId>
  <name>PhenixDB benchmarks</name>
  <properties>
    <phenix.test.all.long>true</phenix.test.all.long>
    <phenix.test.verification>off</phenix.test.verification>
    <phenix.test.jit.long>${phenix.test.jit.optimizing}</phenix.test.jit.long>
    <!-- Peers are measured in their current versions, whichever the other modules use. -->
    <h2.version>2.6.260</h2.version>
    <lucene.version>10.6.1</lucene.version>
    <sqlite.version>3.55.0.0</sqlite.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-cluster</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-sql-tests</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-arrow</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <!-- The data generator of TPC-DS, and its query templates; never shipped. -->
    <dependency><groupId>io.trino.tpcds</groupId><artifactId>tpcds</artifactId></dependency>
    <dependency><groupId>net.hydromatic</groupId><artifactId>tpcds</artifactId></dependency>
    <!-- Peers that are measured in the same run; never shipped. -->
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
    <dependency><groupId>org.hsqldb</groupId><artifactId>hsqldb</artifactId></dependency>
    <dependency><groupId>org.apache.derby</groupId><artifactId>derby</artifactId></dependency>
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId></dependency>
    <dependency><groupId>org.questdb</groupId><artifactId>questdb</artifactId></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></dependency>
    <dependency><groupId>io.github.jbellis</groupId><artifactId>jvector</artifactId></dependency>
    <dependency><groupId>com.kuzudb</groupId><artifactId>kuzu</artifactId></dependency>
    <!-- Under the EPL-2.0, one of its two licences. -->
    <dependency><groupId>org.jgrapht</groupId><artifactId>jgrapht-core</artifactId></dependency>
    <!-- Readers of what mirrors write. -->
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-data</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-parquet</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The class path of ./phenix bench: this jar and target/lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
