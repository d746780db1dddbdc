<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.balsa</groupId>
    <artifactId>balsa</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>balsa-api-tests</artifactId>
  <description>Tests of the server's APIs, against simulated members in virtual time.</description>

  <properties>
    <unpublished>true</unpublished>
    <test.classes>concurrent</test.classes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Shares its logging configuration for tests. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-server</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.swagger.parser.v3</groupId>
      <artifactId>swagger-parser-v3</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!--
      Simulations use every core, so they wait for the tests that have real timeouts. These
      dependencies only order the build, unless classes are selected with -Dtest.
    -->
    <profile>
      <id>after-real-time-tests</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.balsa</groupId>
          <artifactId>balsa-integration-tests</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.balsa</groupId>
          <artifactId>balsa-scenarios</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
