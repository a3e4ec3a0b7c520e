<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>phenix-lean</artifactId>
  <name>PhenixDB embedded, lean</name>
  <description>phenix-embedded without unused classes, and without the libraries that few features need.</description>
  <properties>
    <embedded.target>${project.basedir}/../embedded/target</embedded.target>
  </properties>
  <dependencies>
    <!-- Orders the build. This module's jar is made from that one's. -->
    <dependency>
      <groupId>io.phenixdb</groupId><artifactId>phenix-embedded</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The jar gets the native libraries that the smaller variant below lacks. -->
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><scope>provided</scope></dependency>

    <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version><classifier>cloud</classifier></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>dev.hardwood</groupId><artifactId>hardwood-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <!-- Calcite names Janino's exceptions. The planner generates no code, and needs no more of it. -->
    <dependency><groupId>org.codehaus.janino</groupId><artifactId>commons-compiler</artifactId><version>3.1.12</version></dependency>
    <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>

    <!-- The constants of OptionalLibrary. -->
    <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><optional>true</optional></dependency>
    <dependency><groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><optional>true</optional></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><optional>true</optional></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Replaces the empty jar. It takes a fraction of the time of a second shading. -->
          <execution>
            <id>shrink</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="-XX:+UseSerialGC"/>
                  <arg value="-cp"/>
                  <arg value="${org.jspecify:jspecify:jar}"/>
                  <arg file="${project.basedir}/../../../tools/src/main/java/io/phenixdb/tools/shrink/JarShrinker.java"/>
                  <arg file="${project.basedir}/rules.txt"/>
                  <arg file="${embedded.target}/phenix-embedded-${project.version}.jar"/>
                  <arg file="${project.build.directory}/${project.build.finalName}.jar"/>
                  <arg file="${com.github.luben:zstd-jni:jar}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sources-and-javadoc</id>
            <phase>package</phase>
            <goals><goal>attach-artifact</goal></goals>
            <configuration>
              <artifacts>
                <artifact><file>${embedded.target}/phenix-embedded-${project.version}-sources.jar</file><type>jar</type><classifier>sources</classifier></artifact>
                <artifact><file>${project.basedir}/../../../jdbc-driver/target/phenix-jdbc-classes-${project.version}-javadoc.jar</file><type>jar</type><classifier>javadoc</classifier></artifact>
              </artifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- src/it: the class paths that Maven gives programs with this artifact or phenix-embedded. -->
    <profile>
      <id>programs</id>
      <activation>
        <property><name>!quick</name></property>
        <file><exists>${maven.multiModuleProjectDirectory}/torture/pom.xml</exists></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-invoker-plugin</artifactId>
            <configuration>
              <localRepositoryPath>${embedded.target}/repository</localRepositoryPath>
              <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
              <settingsFile>../embedded/src/it/settings.xml</settingsFile>
              <goals><goal>org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath</goal></goals>
              <mavenOpts>${phenix.test.jit.simple}</mavenOpts>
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
