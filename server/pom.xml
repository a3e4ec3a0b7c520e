<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-server</artifactId>
  <name>PhenixDB server, console and demo</name>
  <properties>
    <phenix.test.quick.folder>../sql-tests</phenix.test.quick.folder>
  </properties>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-executor</artifactId></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-jdbc-classes</artifactId></dependency>
    <dependency><groupId>org.apache.calcite.avatica</groupId><artifactId>avatica-server</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <!-- At hand for the launcher; programs that use this artifact choose themselves. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-s3</artifactId><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-cluster</artifactId><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>com.influxdb</groupId><artifactId>influxdb-client-java</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The demo runs the very statements that the documentation shows. -->
      <resource>
        <directory>${project.basedir}/../docs</directory>
        <includes><include>tour.sql</include></includes>
        <targetPath>io/phenixdb/server/demo</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- The class path of the launcher: this jar and target/lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- The web console's editor: 0.7 MB of a jar of 13 MB, which is therefore no dependency. -->
          <execution>
            <id>editor</id>
            <phase>generate-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId><artifactId>ace-builds</artifactId><version>${ace.version}</version>
                  <includes>**/src-min-noconflict/ace.js,**/src-min-noconflict/mode-pgsql.js,**/src-min-noconflict/ext-language_tools.js,**/src-min-noconflict/ext-searchbox.js,**/css/ace.css,**/css/main-*,**/LICENSE</includes>
                  <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}/io/phenixdb/server/web/ace</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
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
  <profiles>
    <!-- target/phenix-VERSION.jar: embedded driver, server and console in one file. -->
    <profile>
      <id>all-in-one</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <!-- target/licenses/THIRD-PARTY.txt: the libraries of a distribution and their licences. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>third-party</id>
                <phase>package</phase>
                <goals><goal>add-third-party</goal></goals>
                <configuration>
                  <includedScopes>compile,runtime</includedScopes>
                  <excludedGroups>io\.phenixdb</excludedGroups>
                  <outputDirectory>${project.build.directory}/licenses</outputDirectory>
                  <failOnMissing>true</failOnMissing>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <id>all-in-one</id>
                <phase>package</phase>
                <goals><goal>shade</goal></goals>
                <configuration>
                  <outputFile>${project.build.directory}/phenix-${project.version}.jar</outputFile>
                  <createDependencyReducedPom>false</createDependencyReducedPom>
                  <relocations combine.children="append">
                    <relocation><pattern>com.google.protobuf</pattern><shadedPattern>io.phenixdb.shaded.com.google.protobuf</shadedPattern></relocation>
                  </relocations>
                  <transformers>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                      <projectName>PhenixDB</projectName>
                      <addHeader>false</addHeader>
                    </transformer>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                      <mainClass>io.phenixdb.server.launch.Main</mainClass>
                      <manifestEntries>
                        <Implementation-Version>${project.version}</Implementation-Version>
                        <Multi-Release>true</Multi-Release>
                        <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                        <Add-Exports>java.base/sun.nio.ch java.base/jdk.internal.ref</Add-Exports>
                        <Add-Opens>java.base/java.lang.reflect</Add-Opens>
                      </manifestEntries>
                    </transformer>
                  </transformers>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
