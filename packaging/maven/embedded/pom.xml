<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>phenix-embedded</artifactId>
  <name>PhenixDB embedded</name>
  <description>The database for a program's own JVM, with its JDBC driver.</description>
  <!--
    Gradle leaves out Chronicle's analytics only if each path to it excludes it. Shading drops the
    exclusions of dependencies, but keeps these. The parent has the one of chronicle-queue.
  -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-core</artifactId>
        <exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-bytes</artifactId>
        <exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-threads</artifactId>
        <exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-wire</artifactId>
        <exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion></exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-executor</artifactId></dependency>
    <!-- For programs that have chosen no logging: see DefaultLogging. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- The jar of an earlier build holds the libraries already, and must not be shaded again. -->
        <configuration><forceCreation>true</forceCreation></configuration>
      </plugin>
      <!--
        Libraries of which a program may have another version are inside, under other names
        (pluginManagement of the parent). The others stay dependencies: logging and metrics, which
        programs share with the database, what is bound to native code, and Chronicle Queue, whose
        files name its classes.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>embedded</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <promoteTransitiveDependencies>true</promoteTransitiveDependencies>
              <artifactSet>
                <includes>
                  <include>io.phenixdb:*</include>
                  <include>org.apache.calcite:*</include>
                  <include>org.apache.calcite.avatica:*</include>
                  <include>org.apache.commons:*</include>
                  <include>org.apache.lucene:*</include>
                  <include>commons-codec:*</include>
                  <include>commons-io:*</include>
                  <include>org.apache.httpcomponents.core5:*</include>
                  <include>org.checkerframework:*</include>
                  <include>org.jooq:joou-java-6</include>
                  <include>org.locationtech.*:*</include>
                  <include>org.slf4j:slf4j-jdk14</include>
                  <include>org.yaml:*</include>
                  <include>com.fasterxml.jackson.*:*</include>
                  <include>com.github.ben-manes.caffeine:*</include>
                  <include>com.google.*:*</include>
                  <include>com.jayway.jsonpath:*</include>
                  <include>net.minidev:*</include>
                </includes>
              </artifactSet>
              <relocations combine.children="append">
                <!-- Beside the driver's own class that asks for no Unsafe. -->
                <relocation><pattern>com.google.protobuf</pattern><shadedPattern>io.phenixdb.jdbc.shaded.google.protobuf</shadedPattern></relocation>
                <relocation><pattern>org.slf4j.jul</pattern><shadedPattern>io.phenixdb.shaded.org.slf4j.jul</shadedPattern></relocation>
              </relocations>
              <filters combine.children="append">
                <filter>
                  <!-- Unused, and a program's own libraries or build tools would find them. -->
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                    <exclude>assets/**</exclude>
                    <exclude>codegen/**</exclude>
                    <exclude>templates/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>com.google.protobuf:protobuf-java</artifact>
                  <excludes><exclude>com/google/protobuf/UnsafeUtil*.class</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.slf4j:slf4j-jdk14</artifact>
                  <excludes><exclude>META-INF/services/*</exclude></excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <projectName>PhenixDB</projectName>
                  <addHeader>false</addHeader>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Automatic-Module-Name>io.phenixdb.embedded</Automatic-Module-Name>
                    <Multi-Release>true</Multi-Release>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration><descriptors><descriptor>sources.xml</descriptor></descriptors></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>package</phase>
            <goals><goal>attach-artifact</goal></goals>
            <configuration>
              <artifacts>
                <!-- Programs see the driver alone. -->
                <artifact><file>${project.basedir}/../../../jdbc-driver/target/phenix-jdbc-classes-${project.version}-javadoc.jar</file><type>jar</type><classifier>javadoc</classifier></artifact>
              </artifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- src/it: programs that name the published artifacts. On when the parent's checks are. -->
    <profile>
      <id>programs</id>
      <activation>
        <property><name>!quick</name></property>
        <file><exists>${maven.multiModuleProjectDirectory}/torture/pom.xml</exists></file>
      </activation>
      <dependencies>
        <!-- Orders the build. The jar exists only from the package phase on. -->
        <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-jdbc</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-invoker-plugin</artifactId>
            <configuration>
              <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
              <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
              <settingsFile>src/it/settings.xml</settingsFile>
              <goals><goal>test</goal></goals>
              <mavenOpts>${phenix.test.jit.simple}</mavenOpts>
              <!-- Shading drops it from this project's dependencies before they are installed there. -->
              <extraArtifacts><extraArtifact>io.phenixdb:phenix-jdbc:${project.version}:jar</extraArtifact></extraArtifacts>
              <streamLogsOnFailures>true</streamLogsOnFailures>
              <skipInvocation>${skipTests}</skipInvocation>
            </configuration>
            <executions><execution><id>programs</id><goals><goal>install</goal><goal>run</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
