<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.phenixdb</groupId>
  <artifactId>phenix-parent</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>PhenixDB</name>
  <description>A SQL database for rows that carry vectors, edges and time.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>jdbc-driver</module>
    <module>storage</module>
    <module>sql-parser</module>
    <module>planner</module>
    <module>executor</module>
    <module>cluster</module>
    <module>server</module>
    <module>packaging/maven/jdbc</module>
    <module>packaging/maven/embedded</module>
    <module>packaging/maven/lean</module>
    <module>sql-tests</module>
    <module>integrations</module>
    <module>packaging/api</module>
    <module>benchmarks</module>
    <module>torture</module>
    <module>tools</module>
  </modules>

  <properties>
    <!-- The version of this release. The launcher reads this line. -->
    <revision>0.5.0</revision>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>

    <!-- The last release of Arrow Java on protobuf 3, which Avatica needs. -->
    <ace.version>1.44.0</ace.version>
    <arrow.version>18.2.0</arrow.version>
    <netty.version>4.1.141.Final</netty.version>
    <archunit.version>1.5.0</archunit.version>
    <bouncycastle.version>1.82</bouncycastle.version>
    <awssdk.version>2.55.16</awssdk.version>
    <avro.version>1.12.1</avro.version>
    <avatica.version>1.28.0</avatica.version>
    <caffeine.version>3.2.3</caffeine.version>
    <calcite.version>1.42.0</calcite.version>
    <chronicle-queue.version>2026.4</chronicle-queue.version>
    <derby.version>10.17.1.0</derby.version>
    <duckdb.version>2.0.0.1</duckdb.version>
    <errorprone.version>2.50.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <jacoco.version>0.8.16</jacoco.version>
    <jgrapht.version>1.5.2</jgrapht.version>
    <jvector.version>4.0.2</jvector.version>
    <kuzu.version>0.11.2</kuzu.version>
    <lucene.version>10.3.1</lucene.version>
    <h2.version>2.5.252</h2.version>
    <hikari.version>7.1.0</hikari.version>
    <flyway.version>13.13.0</flyway.version>
    <!-- Liquibase 5 is no longer under an open-source license. -->
    <liquibase.version>4.33.0</liquibase.version>
    <spring.version>7.1.0</spring.version>
    <hsqldb.version>2.7.4</hsqldb.version>
    <!-- Readers of Iceberg's tables, for tests. -->
    <iceberg.version>1.10.1</iceberg.version>
    <hadoop.version>3.5.0</hadoop.version>
    <jackson.version>2.18.6</jackson.version>
    <kubernetes.version>24.0.0</kubernetes.version>
    <jline.version>3.30.6</jline.version>
    <jmh.version>1.37</jmh.version>
    <jspecify.version>1.0.0</jspecify.version>
    <httpcore.version>5.3.5</httpcore.version>
    <junit.version>5.14.4</junit.version>
    <lincheck.version>3.7</lincheck.version>
    <micrometer.version>1.17.2</micrometer.version>
    <nimbus.version>10.5</nimbus.version>
    <questdb.version>9.3.4</questdb.version>
    <nullaway.version>0.14.3</nullaway.version>
    <picocli.version>4.7.7</picocli.version>
    <ratis.version>3.3.0</ratis.version>
    <icu4j.version>77.1</icu4j.version>
    <hash4j.version>0.31.0</hash4j.version>
    <re2j.version>1.8</re2j.version>
    <roaringbitmap.version>1.6.29</roaringbitmap.version>
    <slf4j.version>2.0.17</slf4j.version>
    <spring-boot.version>4.2.0</spring-boot.version>
    <sql-logic-test.version>0.3</sql-logic-test.version>
    <postgresql.version>42.7.13</postgresql.version>
    <mariadb.version>3.5.11</mariadb.version>
    <sqlite.version>3.50.3.0</sqlite.version>
    <sqlline.version>1.12.0</sqlline.version>
    <narayana.version>7.3.4.Final</narayana.version>
    <tpcds.version>1.7</tpcds.version>
    <tpcds-templates.version>0.4</tpcds-templates.version>
    <tpch.version>1.4</tpch.version>
    <zstd.version>1.5.7-28</zstd.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <!-- The last release of OTLP's message classes for protobuf 3, which Avatica needs. -->
    <opentelemetry-proto.version>1.3.2-alpha</opentelemetry-proto.version>
    <influxdb-client.version>7.3.0</influxdb-client.version>
    <hardwood.version>1.1.0.Final</hardwood.version>
    <snappy.version>1.1.10.8</snappy.version>
    <lz4.version>1.10.3</lz4.version>

    <!-- Flags of a test JVM: the Vector API, what Chronicle Queue needs, native libraries, assertions. -->
    <phenix.test.jvmflags>--add-modules=jdk.incubator.vector --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-exports=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --add-opens=java.base/java.lang.reflect=ALL-UNNAMED --add-opens=java.base/java.nio=ALL-UNNAMED -Dchronicle.analytics.disable=true -Xmx2g -XX:+UseParallelGC -ea</phenix.test.jvmflags>
    <!-- Error Prone's warnings fail no build and take most of its time; -Dphenix.lint.warnings= shows them. -->
    <phenix.lint.warnings>-XepDisableAllWarnings</phenix.lint.warnings>
    <!-- Whether sessions check their plans and batches by default. -->
    <phenix.test.verification>on</phenix.test.verification>
    <!-- A test that hangs fails, with the stacks of all threads in its output. -->
    <phenix.test.timeout>-Djunit.jupiter.execution.timeout.default=10m -Djunit.jupiter.execution.timeout.threaddump.enabled=true</phenix.test.timeout>
    <!-- Whether a module's tests are long without the tag, and its own JVM flags and compiler options. -->
    <phenix.test.all.long>false</phenix.test.all.long>
    <!-- Quick tests with the same working directory share JVMs, and so the engine's warm-up. -->
    <phenix.test.quick.folder>.</phenix.test.quick.folder>
    <phenix.test.module.flags></phenix.test.module.flags>
    <phenix.module.options></phenix.module.options>
    <!--
      Most test JVMs end before the optimizing compiler pays off, so a second JVM takes its core.
      Without that compiler the code cache has 48 MB, and a long run would flush it again and again.
    -->
    <phenix.test.jit.simple>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</phenix.test.jit.simple>
    <!-- As in the launcher: less inlining halves the work of the optimizing compiler. -->
    <phenix.test.jit.optimizing>-XX:InlineSmallCode=700 -XX:FreqInlineSize=120 -XX:CompileCommand=quiet -XX:CompileCommand=inline,io.phenixdb.storage.kernel.Simd*::*</phenix.test.jit.optimizing>
    <!-- Modules whose long tests compute much, or run the SIMD kernels, choose the optimizing one. -->
    <phenix.test.jit.long>${phenix.test.jit.simple}</phenix.test.jit.long>
    <phenix.test.pages></phenix.test.pages>
    <phenix.test.flags>${phenix.test.jvmflags} -Dphenix.verification=${phenix.test.verification} ${phenix.test.timeout} ${phenix.test.pages} ${phenix.test.module.flags}</phenix.test.flags>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-jdbc-classes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-sql-parser</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-planner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-executor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-s3</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><version>${calcite.version}</version></dependency>
      <dependency><groupId>org.apache.calcite.avatica</groupId><artifactId>avatica-core</artifactId><version>${avatica.version}</version></dependency>
      <dependency><groupId>org.apache.calcite.avatica</groupId><artifactId>avatica-server</artifactId><version>${avatica.version}</version></dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId><version>${chronicle-queue.version}</version>
        <exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>${roaringbitmap.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk</artifactId><version>${opentelemetry.version}</version></dependency>
      <!-- The JDK's HTTP client sends the spans, not OkHttp. -->
      <dependency>
        <groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId><version>${opentelemetry.version}</version>
        <exclusions><exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry-proto.version}</version>
        <exclusions><exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Without what would change the versions that the server is packaged with. -->
      <dependency>
        <groupId>com.influxdb</groupId><artifactId>influxdb-client-java</artifactId><version>${influxdb-client.version}</version><scope>test</scope>
        <exclusions>
          <exclusion><groupId>commons-codec</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>commons-io</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>dev.hardwood</groupId><artifactId>hardwood-core</artifactId><version>${hardwood.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sso</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ssooidc</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <!-- Test scope; without what would change the versions that the database is tested with. -->
      <dependency>
        <groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><version>${kubernetes.version}</version>
        <exclusions>
          <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version></dependency>
      <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-data</artifactId><version>${iceberg.version}</version></dependency>
      <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-parquet</artifactId><version>${iceberg.version}</version></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><version>${hadoop.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>${icu4j.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <!-- SQLite's test corpus: only its files are used. -->
      <dependency>
        <groupId>net.hydromatic</groupId><artifactId>sql-logic-test</artifactId><version>${sql-logic-test.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.trino.tpcds</groupId><artifactId>tpcds</artifactId><version>${tpcds.version}</version></dependency>
      <dependency><groupId>net.hydromatic</groupId><artifactId>tpcds</artifactId><version>${tpcds-templates.version}</version></dependency>
      <dependency>
        <groupId>io.trino.tpch</groupId><artifactId>tpch</artifactId><version>${tpch.version}</version>
      </dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-integrations-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-sql-tests</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>sqlline</groupId><artifactId>sqlline</artifactId><version>${sqlline.version}</version></dependency>
      <dependency><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>${narayana.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>${lincheck.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version></dependency>
      <dependency><groupId>org.hsqldb</groupId><artifactId>hsqldb</artifactId><version>${hsqldb.version}</version></dependency>
      <dependency><groupId>org.apache.derby</groupId><artifactId>derby</artifactId><version>${derby.version}</version></dependency>
      <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><version>${duckdb.version}</version></dependency>
      <dependency><groupId>org.questdb</groupId><artifactId>questdb</artifactId><version>${questdb.version}</version></dependency>
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version>
        <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Under the LGPL: for tests alone, never packaged. -->
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>io.github.jbellis</groupId><artifactId>jvector</artifactId><version>${jvector.version}</version></dependency>
      <dependency><groupId>com.kuzudb</groupId><artifactId>kuzu</artifactId><version>${kuzu.version}</version></dependency>
      <dependency><groupId>org.jgrapht</groupId><artifactId>jgrapht-core</artifactId><version>${jgrapht.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version>
          <!-- The product reads its version from the manifest. -->
          <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version><configuration><skip>true</skip></configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <!--
              Beside other versions of them on a class path. Under their own names stay what our classes
              show (Micrometer), logging, what is bound to native code, and what finds itself by name.
            -->
            <relocations>
              <relocation><pattern>org.apache.calcite</pattern><shadedPattern>io.phenixdb.shaded.org.apache.calcite</shadedPattern></relocation>
              <relocation><pattern>org.apache.commons</pattern><shadedPattern>io.phenixdb.shaded.org.apache.commons</shadedPattern></relocation>
              <relocation><pattern>org.apache.hc</pattern><shadedPattern>io.phenixdb.shaded.org.apache.hc</shadedPattern></relocation>
              <relocation><pattern>org.apache.lucene</pattern><shadedPattern>io.phenixdb.shaded.org.apache.lucene</shadedPattern></relocation>
              <relocation><pattern>org.tartarus</pattern><shadedPattern>io.phenixdb.shaded.org.tartarus</shadedPattern></relocation>
              <relocation><pattern>org.checkerframework</pattern><shadedPattern>io.phenixdb.shaded.org.checkerframework</shadedPattern></relocation>
              <relocation><pattern>org.eclipse.jetty</pattern><shadedPattern>io.phenixdb.shaded.org.eclipse.jetty</shadedPattern></relocation>
              <relocation><pattern>org.locationtech</pattern><shadedPattern>io.phenixdb.shaded.org.locationtech</shadedPattern></relocation>
              <relocation><pattern>org.joou</pattern><shadedPattern>io.phenixdb.shaded.org.joou</shadedPattern></relocation>
              <relocation><pattern>org.yaml</pattern><shadedPattern>io.phenixdb.shaded.org.yaml</shadedPattern></relocation>
              <relocation><pattern>com.fasterxml</pattern><shadedPattern>io.phenixdb.shaded.com.fasterxml</shadedPattern></relocation>
              <relocation><pattern>com.github.benmanes</pattern><shadedPattern>io.phenixdb.shaded.com.github.benmanes</shadedPattern></relocation>
              <relocation>
                <pattern>com.google</pattern><shadedPattern>io.phenixdb.shaded.com.google</shadedPattern>
                <excludes><exclude>com.google.protobuf.**</exclude></excludes>
              </relocation>
              <relocation><pattern>com.jayway</pattern><shadedPattern>io.phenixdb.shaded.com.jayway</shadedPattern></relocation>
              <relocation><pattern>io.opentelemetry</pattern><shadedPattern>io.phenixdb.shaded.io.opentelemetry</shadedPattern></relocation>
              <relocation><pattern>javax.servlet</pattern><shadedPattern>io.phenixdb.shaded.javax.servlet</shadedPattern></relocation>
              <relocation><pattern>net.minidev</pattern><shadedPattern>io.phenixdb.shaded.net.minidev</shadedPattern></relocation>
              <!-- Under its own name, this file would also configure a program's own Calcite. -->
              <relocation>
                <pattern>^saffron\.properties$</pattern><shadedPattern>io/phenixdb/shaded/saffron.properties</shadedPattern>
                <rawString>true</rawString>
              </relocation>
            </relocations>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.DSA</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                  <exclude>**/module-info.class</exclude>
                  <!--
                    Shading renames these variants for newer JDKs but not their paths, where they would
                    hide the classes of a program's own library. The base versions do the same work.
                  -->
                  <exclude>META-INF/versions/*/com/fasterxml/**</exclude>
                  <exclude>META-INF/versions/*/io/opentelemetry/**</exclude>
                  <exclude>META-INF/versions/*/org/yaml/**</exclude>
                  <!-- Its provider exists only in the thin driver. -->
                  <exclude>META-INF/services/io.phenixdb.jdbc.shaded.org.slf4j.*</exclude>
                </excludes>
              </filter>
              <filter>
                <artifact>org.postgresql:postgresql</artifact>
                <excludes><exclude>META-INF/services/java.sql.Driver</exclude></excludes>
              </filter>
              <filter>
                <!-- Programs that use these drivers bring them. -->
                <artifact>org.apache.calcite*:*</artifact>
                <excludes><exclude>META-INF/services/java.sql.Driver</exclude></excludes>
              </filter>
            </filters>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.7.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-invoker-plugin</artifactId><version>3.9.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>2.7.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <parameters>true</parameters>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
          <configuration>
            <!-- For mvn test and IDEs. ./phenix test has a runner of its own, in tools. -->
            <argLine>${phenix.test.flags} ${phenix.test.jit.long}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Installed POMs hold the version itself. This runs after shading, which rewrites a POM too. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.8.0</version>
        <executions>
          <execution>
            <id>resolve-version</id>
            <phase>pre-integration-test</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.6.2</version>
        <executions>
          <execution>
            <id>enforce-jdk</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version><message>PhenixDB builds with JDK 25 or newer: set JAVA_HOME to one.</message></requireJavaVersion>
                <bannedDependencies><excludes><exclude>net.openhft:chronicle-analytics</exclude></excludes></bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
        <configuration>
          <java>
            <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include></includes>
            <googleJavaFormat><version>${google-java-format.version}</version></googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Page faults are costly in virtual machines. Only Linux's JVM knows the flag. -->
    <profile>
      <id>huge-pages</id>
      <activation><file><exists>/sys/kernel/mm/transparent_hugepage/enabled</exists></file></activation>
      <properties><phenix.test.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</phenix.test.pages></properties>
    </profile>
    <!-- The launcher has compiled the sources already, or leaves that to the module tools. -->
    <profile>
      <id>compiled</id>
      <activation><property><name>phenix.compiled</name></property></activation>
      <properties><spotless.check.skip>true</spotless.check.skip></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration><skipMain>true</skipMain><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Describes each module to ./phenix try and ./phenix test: see io.phenixdb.tools.project.Project. -->
    <profile>
      <id>describe</id>
      <activation><property><name>phenix.describe</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>describe</id>
                <phase>compile</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <pathconvert property="main.classpath" refid="maven.compile.classpath"/>
                    <pathconvert property="test.classpath" refid="maven.test.classpath"/>
                    <echo file="${phenix.describe}/${project.artifactId}.txt" encoding="UTF-8">
                      folder=${project.basedir}
                      main.sources=${project.build.sourceDirectory}${path.separator}${project.build.directory}/generated-sources/javacc
                      main.resources=${project.build.resources[0].directory}
                      main.resources.filtered=${project.build.resources[0].filtering}
                      main.classpath=${main.classpath}
                      main.options=--release ${maven.compiler.release} ${phenix.module.options}
                      test.sources=${project.build.testSourceDirectory}
                      test.resources=${project.build.testResources[0].directory}
                      test.classpath=${test.classpath}
                      test.options=--release ${maven.compiler.testRelease} ${phenix.module.options}
                      test.all.long=${phenix.test.all.long}
                      quick.folder=${phenix.test.quick.folder}
                      quick.flags=${phenix.test.flags} ${phenix.test.jit.simple}
                      long.flags=${phenix.test.flags} ${phenix.test.jit.long}
                    </echo>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      Error Prone, NullAway and the format check: on unless -Dquick is given. Not where this project is a
      part of another one, whose Maven lacks the flags of .mvn/jvm.config that they need.
    -->
    <profile>
      <id>checks</id>
      <activation>
        <property><name>!quick</name></property>
        <file><exists>${maven.multiModuleProjectDirectory}/torture/pom.xml</exists></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><id>format-check</id><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xplugin:ErrorProne ${phenix.lint.warnings} -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-sources/.* -Xep:DefaultLocale:ERROR -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
                  </compilerArgs>
                  <annotationProcessorPaths combine.children="append">
                    <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                    <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xplugin:ErrorProne ${phenix.lint.warnings}</arg>
                  </compilerArgs>
                  <annotationProcessorPaths combine.children="append">
                    <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
