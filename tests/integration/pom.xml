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
  <artifactId>balsa-integration</artifactId>
  <description>Tests across modules: the rules of the architecture, the Raft library with its test kit, and the server with its client and CLI.</description>

  <properties>
    <unpublished>true</unpublished>
    <!-- Classes at a time. These tests mostly wait for elections and timeouts. -->
    <it.parallelism>6</it.parallelism>
    <windows.rules>-Djava.nio.file.spi.DefaultFileSystemProvider=io.balsa.windows.WindowsRules</windows.rules>
  </properties>

  <dependencies>
    <!-- The tests. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-app</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-cli</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>

    <!-- What they need. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-client-unshaded</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-server-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <classifier>${rocksdb.platform}</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-s3</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-raft-unshaded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-embedded-unshaded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-junit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.lucene</groupId>
      <artifactId>lucene-core</artifactId>
      <version>${lucene.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Only for its mock file systems. -->
    <dependency>
      <groupId>org.apache.lucene</groupId>
      <artifactId>lucene-test-framework</artifactId>
      <version>${lucene.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
      <scope>test</scope>
    </dependency>
    <!-- For the architecture tests: the remaining modules, without their libraries. -->
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-adapters</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.balsa</groupId>
      <artifactId>balsa-spring</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>default</id>
            <configuration>
              <dependenciesToScan>
                <dependency>io.balsa:*:test-jar</dependency>
              </dependenciesToScan>
              <excludes>
                <exclude>**/*$*</exclude>
                <exclude>WindowsIT</exclude>
              </excludes>
              <properties>
                <configurationParameters>
                  ${junit.timeouts}
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = ${it.parallelism}
                  junit.jupiter.execution.parallel.mode.classes.default = concurrent
                  junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
                </configurationParameters>
              </properties>
            </configuration>
          </execution>
          <!-- With the JDK's TLS, as on a platform without BoringSSL. -->
          <execution>
            <id>jdk-tls</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <argLine>${argLine} -Dio.netty.handler.ssl.noOpenSsl=true</argLine>
              <dependenciesToScan>
                <dependency>io.balsa:*:test-jar</dependency>
              </dependenciesToScan>
              <includes>
                <include>io/balsa/tls/**/*Test</include>
                <include>*Tls*IT</include>
                <include>Secured*IT</include>
                <include>Certificate*IT</include>
                <include>PeerVerificationIT</include>
                <include>SourceAddressGateTest</include>
              </includes>
              <reportsDirectory>${project.build.directory}/jdk-tls-reports</reportsDirectory>
              <summaryFile>${project.build.directory}/jdk-tls-reports/failsafe-summary.xml</summaryFile>
            </configuration>
          </execution>
          <!-- Members, hosts and the JUnit extension on a file system with Windows' rules. -->
          <execution>
            <id>windows</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <argLine>${argLine} ${windows.rules}</argLine>
              <includes>
                <include>RaftHostIT</include>
                <include>RaftMemberIT</include>
                <include>WindowsIT</include>
              </includes>
              <reportsDirectory>${project.build.directory}/windows-reports</reportsDirectory>
              <summaryFile>${project.build.directory}/windows-reports/failsafe-summary.xml</summaryFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>on-windows</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <windows.rules />
      </properties>
    </profile>
  </profiles>
</project>
