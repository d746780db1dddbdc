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
  <artifactId>balsa-client</artifactId>
  <name>${project.artifactId}</name>
  <description>The Java client, with its libraries relocated.</description>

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
      <artifactId>balsa-client-unshaded</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- For the jars of sources and javadoc. -->
    <sourceDirectory>../../client/src/main/java</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- Not excludePackageNames, with which javadoc would read the module descriptor. -->
          <sourceFileExcludes combine.children="append">
            <exclude>io/balsa/client/call/**</exclude>
            <exclude>io/balsa/client/internal/**</exclude>
            <exclude>io/balsa/client/watch/**</exclude>
          </sourceFileExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The shade plugin does not relocate the class names in GraalVM's metadata. -->
          <execution>
            <id>relocate-reachability-metadata</id>
            <phase>install</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="metadata" value="${additions}/META-INF/native-image/io.balsa.shaded" />
                <delete dir="${metadata}" />
                <copy todir="${metadata}" includeemptydirs="false">
                  <archives>
                    <zips>
                      <restrict>
                        <path refid="maven.runtime.classpath" />
                        <name name="*.jar" />
                      </restrict>
                    </zips>
                  </archives>
                  <globmapper from="META-INF/native-image/*" to="*" handledirsep="true" />
                  <filterchain>
                    <tokenfilter>
                      <replaceregex flags="g"
                          pattern="\b(com\.google|io\.balsa\.tls|io\.balsa\.wire|io\.grpc|io\.netty|io\.perfmark)\b"
                          replace="io.balsa.shaded.\1" />
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
        </configuration>
      </plugin>
      <!-- The paths of the libraries, for the module path below. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>install</phase>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- The descriptor names relocated classes, so it is compiled against the shaded jar. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-module-descriptor</id>
            <phase>install</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/javac</executable>
              <arguments>
                <argument>-J-XX:TieredStopAtLevel=1</argument>
                <argument>--release=17</argument>
                <argument>--module-version=${project.version}</argument>
                <argument>--patch-module=io.balsa.client=${jar}</argument>
                <argument>--module-path=${org.slf4j:slf4j-api:jar}${path.separator}${org.jspecify:jspecify:jar}</argument>
                <argument>-d</argument>
                <argument>${additions}</argument>
                <argument>module-info.java</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>add-descriptor-and-metadata</id>
            <phase>install</phase>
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
