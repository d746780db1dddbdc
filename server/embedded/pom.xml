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
  <artifactId>balsa-embedded-unshaded</artifactId>
  <name>${project.artifactId}</name>
  <description>A member embedded in a Java application, on the application's own libraries. Prefer balsa-embedded.</description>

  <properties>
    <!-- MicroProfile's classes name annotations of OSGi, which are in none of its libraries. -->
    <lint>all,-processing,-missing-explicit-ctor,-path,-requires-automatic,-requires-transitive-automatic,-classfile</lint>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-client-unshaded</artifactId>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-app</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
    </dependency>

    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The container for the classes of the guide to Quarkus. -->
    <dependency>
      <groupId>org.jboss.weld.se</groupId>
      <artifactId>weld-se-core</artifactId>
      <version>${weld.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Only its own build needs that. -->
        <exclusion>
          <groupId>org.jboss.logging</groupId>
          <artifactId>jboss-logging-processor</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
      <version>${microprofile-config.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
