<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-jdbc-classes</artifactId>
  <name>PhenixDB JDBC driver, classes</name>
  <properties>
    <!-- The thin driver runs in users' JVMs, which may be older than the engine's. -->
    <maven.compiler.release>17</maven.compiler.release>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.calcite.avatica</groupId><artifactId>avatica-core</artifactId>
      <exclusions>
        <!-- The driver speaks HTTP with the blocking connections of HttpCore. -->
        <exclusion><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId></dependency>
    <!-- Frameworks that choose their PostgreSQL dialect load classes of pgjdbc, such as PGobject. -->
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- For the classes that name the driver of a URL. Only their frameworks load them. -->
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${flyway.version}</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><version>${liquibase.version}</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <!--
      Modules of this build use the plain classes. Beside them lie two shaded jars for users: one that
      contains pgjdbc, and one that packaging/maven/jdbc publishes with pgjdbc as a dependency.
    -->
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <minimizeJar>false</minimizeJar>
          <relocations combine.self="override">
            <relocation><pattern>org.apache.calcite</pattern><shadedPattern>io.phenixdb.jdbc.shaded.calcite</shadedPattern></relocation>
            <relocation><pattern>org.apache.commons</pattern><shadedPattern>io.phenixdb.jdbc.shaded.commons</shadedPattern></relocation>
            <relocation><pattern>com.google</pattern><shadedPattern>io.phenixdb.jdbc.shaded.google</shadedPattern></relocation>
            <relocation><pattern>com.fasterxml</pattern><shadedPattern>io.phenixdb.jdbc.shaded.fasterxml</shadedPattern></relocation>
            <relocation><pattern>org.apache.hc</pattern><shadedPattern>io.phenixdb.jdbc.shaded.hc</shadedPattern></relocation>
            <relocation><pattern>com.dynatrace</pattern><shadedPattern>io.phenixdb.jdbc.shaded.dynatrace</shadedPattern></relocation>
            <relocation><pattern>org.joou</pattern><shadedPattern>io.phenixdb.jdbc.shaded.joou</shadedPattern></relocation>
            <relocation><pattern>org.slf4j</pattern><shadedPattern>io.phenixdb.jdbc.shaded.org.slf4j</shadedPattern></relocation>
          </relocations>
          <filters combine.self="override">
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <exclude>META-INF/*.SF</exclude>
                <exclude>META-INF/*.DSA</exclude>
                <exclude>META-INF/*.RSA</exclude>
                <exclude>META-INF/maven/**</exclude>
                <exclude>META-INF/versions/**</exclude>
                <exclude>module-info.class</exclude>
                <exclude>google/protobuf/**</exclude>
                <exclude>*.proto</exclude>
              </excludes>
            </filter>
            <filter>
              <!-- Replaced by a class of ours, which asks for no Unsafe. -->
              <artifact>com.google.protobuf:protobuf-java</artifact>
              <excludes><exclude>com/google/protobuf/UnsafeUtil*.class</exclude></excludes>
            </filter>
            <filter>
              <artifact>org.apache.calcite.avatica:avatica-core</artifact>
              <excludes>
                <exclude>META-INF/services/java.sql.Driver</exclude>
                <exclude>org-apache-calcite-jdbc.properties</exclude>
              </excludes>
            </filter>
            <filter>
              <artifact>org.postgresql:postgresql</artifact>
              <excludes><exclude>META-INF/services/java.sql.Driver</exclude></excludes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <manifestEntries>
                <Implementation-Title>PhenixDB JDBC driver</Implementation-Title>
                <Implementation-Version>${project.version}</Implementation-Version>
                <Automatic-Module-Name>io.phenixdb.jdbc</Automatic-Module-Name>
              </manifestEntries>
            </transformer>
          </transformers>
        </configuration>
        <executions>
          <execution>
            <id>thin-driver</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/phenix-jdbc-${project.version}.jar</outputFile>
              <artifactSet><excludes><exclude>org.jspecify:jspecify</exclude></excludes></artifactSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Only the Maven artifacts need these. The launcher's other builds leave them out. -->
    <profile>
      <id>sources-and-javadoc</id>
      <activation><property><name>!phenix.jars.only</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <id>published-driver</id>
                <phase>package</phase>
                <goals><goal>shade</goal></goals>
                <configuration>
                  <outputFile>${project.build.directory}/phenix-jdbc-published-${project.version}.jar</outputFile>
                  <artifactSet><excludes><exclude>org.jspecify:jspecify</exclude><exclude>org.postgresql:postgresql</exclude></excludes></artifactSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
            <executions><execution><id>sources</id><phase>package</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- The classes that programs may name. -->
              <sourceFileIncludes><include>io/phenixdb/jdbc/*.java</include></sourceFileIncludes>
              <doclint>none</doclint>
              <quiet>true</quiet>
            </configuration>
            <executions><execution><id>javadoc</id><phase>package</phase><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
