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
  <artifactId>balsa-embedded</artifactId>
  <name>${project.artifactId}</name>
  <description>A member embedded in a Java application, with its libraries relocated.</description>

  <properties>
    <maven.main.skip>true</maven.main.skip>
    <!-- Otherwise the stale classes in the previous build's jar would be shaded again. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <!-- It has the relocated libraries that the client and the server share. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-client</artifactId>
    </dependency>
    <!-- Bundled with its dependencies, and so not in the published POM. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-embedded-unshaded</artifactId>
    </dependency>
    <!-- Not bundled: they use no library that could conflict. -->
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>htm</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>codemirror__commands</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>codemirror__language</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>codemirror__legacy-modes</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>codemirror__state</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>codemirror__view</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>crelt</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lezer__common</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lezer__highlight</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>marijn__find-cluster-break</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>style-mod</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>w3c-keyname</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>js-yaml</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- For the jars of sources and javadoc. -->
    <sourceDirectory>../../server/embedded/src/main/java</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>install</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet>
            <excludes combine.children="append">
              <!-- Dependencies of the published POM. -->
              <exclude>io.balsa:balsa-client</exclude>
              <exclude>org.mvnpm:*</exclude>
              <exclude>org.webjars.npm:*</exclude>
              <!-- The application chooses how to log. -->
              <exclude>ch.qos.logback:*</exclude>
              <!-- In balsa-client. ShadedJarsTest checks that no class is in both. -->
              <exclude>com.google.code.gson:*</exclude>
              <exclude>com.google.errorprone:*</exclude>
              <exclude>com.google.guava:*</exclude>
              <exclude>com.google.protobuf:protobuf-java</exclude>
              <exclude>io.balsa:balsa-client-unshaded</exclude>
              <exclude>io.balsa:balsa-tls</exclude>
              <exclude>io.balsa:balsa-api</exclude>
              <exclude>io.grpc:grpc-api</exclude>
              <exclude>io.grpc:grpc-core</exclude>
              <exclude>io.grpc:grpc-netty</exclude>
              <exclude>io.grpc:grpc-protobuf*</exclude>
              <exclude>io.grpc:grpc-stub</exclude>
              <exclude>io.grpc:grpc-util</exclude>
              <exclude>io.netty:netty-buffer</exclude>
              <exclude>io.netty:netty-codec-*</exclude>
              <exclude>io.netty:netty-common</exclude>
              <exclude>io.netty:netty-handler*</exclude>
              <exclude>io.netty:netty-resolver</exclude>
              <exclude>io.netty:netty-transport</exclude>
              <exclude>io.netty:netty-transport-classes-epoll</exclude>
              <exclude>io.netty:netty-transport-native-unix-common</exclude>
              <exclude>io.perfmark:*</exclude>
            </excludes>
          </artifactSet>
          <filters combine.children="append">
            <!-- For passwords and token keys, in addition to what balsa-client has. -->
            <filter>
              <artifact>org.bouncycastle:*</artifact>
              <includes>
                <include>org/bouncycastle/crypto/**</include>
                <include>org/bouncycastle/math/**</include>
                <include>org/bouncycastle/pqc/asn1/**</include>
                <include>org/bouncycastle/pqc/crypto/**</include>
                <include>org/bouncycastle/pqc/legacy/**</include>
                <include>org/bouncycastle/pqc/math/**</include>
              </includes>
            </filter>
          </filters>
        </configuration>
      </plugin>
      <!-- Named here so that it runs after the plugins above. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
