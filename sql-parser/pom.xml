<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.phenixdb</groupId>
    <artifactId>phenix-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>phenix-sql-parser</artifactId>
  <name>PhenixDB SQL parser</name>
  <properties>
    <phenix.test.quick.folder>../sql-tests</phenix.test.quick.folder>
    <codegen.directory>${project.build.directory}/codegen</codegen.directory>
    <codegen.script>${project.basedir}/src/main/codegen/patch-template.xml</codegen.script>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- 1. Calcite's grammar template, out of its jar. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack-grammar-template</id>
            <phase>initialize</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><version>${calcite.version}</version>
                  <includes>codegen/templates/Parser.jj,codegen/default_config.fmpp</includes>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/calcite-template</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- 2. A patched copy of it (the script stops the build when a patch no longer applies); after step 3 the grammar
           moves on only when it differs, so that an unchanged one is not compiled again; after step 4 the parser
           learns to record what it expected. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>patch-grammar-template</id>
            <phase>generate-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <ant antfile="${codegen.script}" target="patch" inheritRefs="false">
                  <property name="template.directory" value="${project.build.directory}/calcite-template/codegen"/>
                  <property name="source.directory" value="${project.basedir}/src/main/codegen"/>
                  <property name="codegen.directory" value="${codegen.directory}"/>
                </ant>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>keep-unchanged-grammar</id>
            <phase>process-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <ant antfile="${codegen.script}" target="keep" inheritRefs="false">
                  <property name="new.directory" value="${codegen.directory}/grammar"/>
                  <property name="grammar.directory" value="${project.build.directory}/generated-grammar"/>
                </ant>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>record-expected-tokens</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <ant antfile="${codegen.script}" target="record" inheritRefs="false">
                  <property name="parser.file" value="${project.build.directory}/generated-sources/javacc/io/phenixdb/parser/grammar/GeneratedParser.java"/>
                </ant>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- 3. Template + config.fmpp + includes/*.ftl -> one JavaCC grammar. -->
      <plugin>
        <groupId>com.googlecode.fmpp-maven-plugin</groupId><artifactId>fmpp-maven-plugin</artifactId><version>1.0</version>
        <configuration>
          <cfgFile>${codegen.directory}/config.fmpp</cfgFile>
          <outputDirectory>${codegen.directory}/grammar</outputDirectory>
          <templateDirectory>${codegen.directory}/templates</templateDirectory>
        </configuration>
        <executions>
          <execution><id>generate-grammar</id><phase>generate-sources</phase><goals><goal>generate</goal></goals></execution>
        </executions>
        <dependencies>
          <dependency><groupId>net.sourceforge.fmpp</groupId><artifactId>fmpp</artifactId><version>0.9.16</version></dependency>
          <dependency><groupId>org.freemarker</groupId><artifactId>freemarker</artifactId><version>2.3.34</version></dependency>
        </dependencies>
      </plugin>
      <!-- 4. Grammar -> Java. Two tokens of lookahead by default, as Calcite itself builds it. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>javacc-maven-plugin</artifactId><version>2.6</version>
        <executions>
          <execution>
            <id>generate-parser</id>
            <phase>process-sources</phase>
            <goals><goal>javacc</goal></goals>
            <configuration>
              <sourceDirectory>${project.build.directory}/generated-grammar/javacc</sourceDirectory>
              <includes><include>**/Parser.jj</include></includes>
              <lookAhead>2</lookAhead>
              <isStatic>false</isStatic>
              <outputDirectory>${project.build.directory}/generated-sources/javacc</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
