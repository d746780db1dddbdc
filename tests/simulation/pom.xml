<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.balsa</groupId>
    <artifactId>balsa</artifactId>
    <version>0.2.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>balsa-simulation</artifactId>
  <description>Tests in virtual time: the server's APIs, faults in Raft groups and whole clusters, exhaustive exploration, and mutation testing.</description>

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
      <artifactId>balsa-store</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-server-testkit</artifactId>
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
    <!-- Shares its logging configuration for tests. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-app</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Another implementation than the server's issues and verifies tokens. -->
    <dependency>
      <groupId>com.auth0</groupId>
      <artifactId>java-jwt</artifactId>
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
    <profile>
      <id>extended</id>
      <properties>
        <skipUnitTests>${skipTests}</skipUnitTests>
        <groups>extended</groups>
        <!-- In a run of minutes, the optimizing JIT compiler pays off for the hottest methods. -->
        <jit.options>-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=5 -XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=4000 -XX:Tier4CompileThreshold=80000</jit.options>
        <!--
          The integration tests have real timeouts, but often wait. So on Linux these threads run at
          nice 19, and get only the time that is left. A test may starve for minutes.
        -->
        <priority.options>-XX:-PrintWarnings -XX:ThreadPriorityPolicy=1 -XX:JavaPriority5_To_OSPriority=19</priority.options>
        <test.timeout>30 m</test.timeout>
        <!-- The seeds continue behind those of `mvn verify`. -->
        <test.jvm>-XX:+UseSerialGC -XX:MetaspaceSize=256m ${jit.options} ${priority.options} -Dsim.first=61</test.jvm>
      </properties>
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
