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
  <artifactId>balsa-verification</artifactId>
  <description>Simulation of Raft groups and of whole clusters, exhaustive exploration, and mutation testing.</description>

  <properties>
    <unpublished>true</unpublished>
    <test.classes>concurrent</test.classes>
    <!-- The optimizing JIT compiler pays off only after minutes: it doubles a build's CPU time. -->
    <long.test.jvm>-XX:+UseSerialGC</long.test.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-unshaded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-micrometer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-kv-store</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <version>${lincheck.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Runs the tests of the core against its mutants. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!--
      Like tests/api, and after it.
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
          <artifactId>balsa-api-tests</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- The exhaustive checks with large bounds. -->
    <profile>
      <id>soak</id>
      <properties>
        <groups>soak</groups>
        <test.jvm>${long.test.jvm}</test.jvm>
        <excludedGroups>mutants</excludedGroups>
      </properties>
    </profile>
    <!-- Every mutant of the core, or one in mutants.every, on all cores. -->
    <profile>
      <id>mutants</id>
      <properties>
        <groups>mutants</groups>
        <test.jvm>${long.test.jvm}</test.jvm>
        <!-- Prints each mutant as it is tested. -->
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <excludedGroups>soak</excludedGroups>
      </properties>
    </profile>
  </profiles>
</project>
