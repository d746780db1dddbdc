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
  <artifactId>balsa-raft</artifactId>
  <name>${project.artifactId}</name>
  <description>The Raft library, with its libraries relocated.</description>

  <properties>
    <maven.main.skip>true</maven.main.skip>
    <!-- Otherwise the stale classes in the previous build's jar would be shaded again. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
    <jar>${project.build.directory}/${project.build.finalName}.jar</jar>
    <!-- What is added to the jar after shading. -->
    <additions>${project.build.directory}/additions</additions>
  </properties>

  <dependencies>
    <!-- Bundled with its dependencies, and so not in the published POM. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-unshaded</artifactId>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- For the jars of sources and javadoc. -->
    <sourceDirectory>../../raft/raft/src/main/java</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <sourceFileIncludes>
            <include>io/balsa/raft/*.java</include>
            <include>io/balsa/raft/spi/*.java</include>
            <include>io/balsa/raft/data/*.java</include>
            <include>io/balsa/raft/managed/*.java</include>
            <include>io/balsa/raft/metrics/*.java</include>
            <include>io/balsa/raft/peer/*.java</include>
            <include>io/balsa/base/*.java</include>
          </sourceFileIncludes>
        </configuration>
      </plugin>
      <!-- The paths of the libraries, for the module path below. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Before `verify`, so that the tests of the examples run on this jar. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
          </execution>
        </executions>
        <configuration>
          <artifactSet>
            <excludes combine.children="append">
              <exclude>io.balsa:balsa-raft-core</exclude>
            </excludes>
          </artifactSet>
          <filters combine.children="append">
            <!-- Enough to read a private key in PKCS #1 or SEC 1, and name constraints. -->
            <filter>
              <artifact>org.bouncycastle:*</artifact>
              <includes>
                <include>org/bouncycastle/asn1/**</include>
                <include>org/bouncycastle/internal/**</include>
                <include>org/bouncycastle/util/**</include>
              </includes>
            </filter>
          </filters>
          <!-- Not into the packages of balsa-client, which an application may have as well. -->
          <relocations combine.self="override">
            <relocation>
              <pattern>com.google.</pattern>
              <shadedPattern>io.balsa.raft.shaded.com.google.</shadedPattern>
            </relocation>
            <relocation>
              <pattern>io.balsa.tls.</pattern>
              <shadedPattern>io.balsa.raft.shaded.io.balsa.tls.</shadedPattern>
            </relocation>
            <relocation>
              <pattern>io.netty.</pattern>
              <shadedPattern>io.balsa.raft.shaded.io.netty.</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.bouncycastle.</pattern>
              <shadedPattern>io.balsa.raft.shaded.org.bouncycastle.</shadedPattern>
            </relocation>
            <relocation>
              <pattern>META-INF/native/libnetty</pattern>
              <shadedPattern>META-INF/native/libio_balsa_raft_shaded_netty</shadedPattern>
            </relocation>
          </relocations>
        </configuration>
      </plugin>
      <!-- The descriptor requires no bundled library, so it is compiled against the shaded jar. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-module-descriptor</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/javac</executable>
              <arguments>
                <argument>-J-XX:TieredStopAtLevel=1</argument>
                <argument>--release=${library.java.version}</argument>
                <argument>--module-version=${project.version}</argument>
                <argument>--patch-module=io.balsa.raft=${jar}</argument>
                <argument>--module-path=${io.balsa:balsa-raft-core:jar}${path.separator}${org.slf4j:slf4j-api:jar}${path.separator}${org.jspecify:jspecify:jar}</argument>
                <argument>-d</argument>
                <argument>${additions}</argument>
                <argument>module-info.java</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>add-descriptor</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/jar</executable>
              <arguments>
                <argument>-J-XX:TieredStopAtLevel=1</argument>
                <argument>--update</argument>
                <argument>--file=${jar}</argument>
                <argument>--date=${project.build.outputTimestamp}</argument>
                <argument>-C</argument>
                <argument>${additions}</argument>
                <argument>.</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
