<!-- Logs go to stderr; command output goes to stdout. -->
<configuration>
  <!-- Otherwise Logback reports on stdout that short commands do not use the queue appender. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener" />
  <include resource="io/balsa/cli/logback-${balsa.log.format:-text}.xml" />
  <!-- Created only where the root refers to it. -->
  <appender name="queue" class="io.balsa.server.main.logging.NonBlockingAppender">
    <appender-ref ref="stderr" />
  </appender>
  <logger name="audit" level="${balsa.log.audit:-OFF}" />
  <!-- An operator who sends SIGHUP sees the outcome at every level. -->
  <logger name="io.balsa.cli.serve.ForegroundMember$ConfigReload" level="INFO" />
  <logger name="io.grpc" level="WARN" />
  <logger name="io.netty" level="WARN" />
  <!-- Warns on machines, and in containers, that have no network but loopback. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR" />
  <root level="${balsa.log.level:-WARN}">
    <appender-ref ref="${balsa.log.appender:-stderr}" />
  </root>
</configuration>
