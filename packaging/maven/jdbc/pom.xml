<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>phenix-jdbc</artifactId>
  <packaging>pom</packaging>
  <name>PhenixDB JDBC driver</name>
  <description>The thin JDBC driver for servers.</description>
  <properties>
    <driver.target>${project.basedir}/../../../jdbc-driver/target</driver.target>
  </properties>
  <dependencies>
    <!-- Built first; the jar holds what it needs. -->
    <dependency><groupId>io.phenixdb</groupId><artifactId>phenix-jdbc-classes</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>runtime</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>driver</id>
            <phase>package</phase>
            <goals><goal>attach-artifact</goal></goals>
            <configuration>
              <artifacts>
                <artifact><file>${driver.target}/phenix-jdbc-published-${project.version}.jar</file><type>jar</type></artifact>
                <artifact><file>${driver.target}/phenix-jdbc-classes-${project.version}-sources.jar</file><type>jar</type><classifier>sources</classifier></artifact>
                <artifact><file>${driver.target}/phenix-jdbc-classes-${project.version}-javadoc.jar</file><type>jar</type><classifier>javadoc</classifier></artifact>
              </artifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
