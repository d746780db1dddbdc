<!-- Logs go to stderr: what a command has to say goes to stdout. -->
<configuration>
  <!-- Otherwise logback tells of itself on stdout: that a short command has no use for the queue. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener" />
  <include resource="io/balsa/cli/logback-${balsa.log.format:-text}.xml" />
  <!-- Created only where the root refers to it. -->
  <appender name="queue" class="io.balsa.server.telemetry.logging.NonBlockingAppender">
    <appender-ref ref="stderr" />
  </appender>
  <logger name="audit" level="${balsa.log.audit:-OFF}" />
  <logger name="io.grpc" level="WARN" />
  <logger name="io.netty" level="WARN" />
  <!-- Warns on machines, and in containers, that have no network but loopback. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR" />
  <root level="${balsa.log.level:-WARN}">
    <appender-ref ref="${balsa.log.appender:-stderr}" />
  </root>
</configuration>
