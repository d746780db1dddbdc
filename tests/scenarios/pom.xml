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
  <artifactId>balsa-scenarios</artifactId>
  <description>What clusters of real processes go through, as tests.</description>

  <properties>
    <test.classes>concurrent</test.classes>
    <scenario.rounds>1</scenario.rounds>
    <scenario.transport>grpc</scenario.transport>
    <chaos.seconds>30</chaos.seconds>
    <chaos.members>3</chaos.members>
    <chaos.seed>1</chaos.seed>
    <chaos.storage>default</chaos.storage>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-member</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <classifier>${rocksdb.platform}</classifier>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- How often each scenario is gone through, and what its members talk over. -->
            <scenario.rounds>${scenario.rounds}</scenario.rounds>
            <scenario.transport>${scenario.transport}</scenario.transport>
            <!-- How long things go wrong for how many members, and the seed that says what. -->
            <chaos.members>${chaos.members}</chaos.members>
            <chaos.seconds>${chaos.seconds}</chaos.seconds>
            <chaos.seed>${chaos.seed}</chaos.seed>
            <chaos.storage>${chaos.storage}</chaos.storage>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
