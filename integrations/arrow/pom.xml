<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-integrations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-arrow</artifactId>
  <name>PhenixDB Arrow</name>
  <description>Arrow Flight SQL, and Arrow streams for POST /sql.</description>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
  </properties>
  <dependencies>
    <!-- The launcher puts this module behind the server's class path. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId><scope>provided</scope></dependency>
    <!-- Reads the linked LZ4 blocks that pyarrow writes. This version fits the server's Commons IO. -->
    <dependency>
      <groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.26.0</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.arrow</groupId><artifactId>flight-sql</artifactId><version>${arrow.version}</version>
      <exclusions>
        <!-- TLS is the JDK's, as on the other ports. -->
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
        <exclusion><groupId>org.apache.arrow</groupId><artifactId>arrow-memory-netty</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- A current Netty in the place of the two older ones that Arrow and gRPC name. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http2</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler-proxy</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-memory-unsafe</artifactId><version>${arrow.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The class path of ./phenix server: the server's, this jar and target/lib. -->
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
              <excludeArtifactIds>jspecify,checker-qual,guava,failureaccess,listenablefuture,error_prone_annotations,j2objc-annotations,protobuf-java,jackson-core,jackson-annotations,jackson-databind,commons-codec,slf4j-api</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- The launcher's builds do not fetch this large client. -->
    <profile>
      <id>with-tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>org.apache.arrow</groupId><artifactId>flight-sql-jdbc-driver</artifactId><version>${arrow.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
