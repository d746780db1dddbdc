<configuration>
  <!-- Untrusted text cannot forge a log line. -->
  <conversionRule conversionWord="msg" class="io.balsa.server.main.logging.PrintableMessageConverter"/>
  <conversionRule conversionWord="ex" class="io.balsa.server.main.logging.PrintableExceptionConverter"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %msg%n%ex</pattern>
    </encoder>
  </appender>
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>
  <logger name="audit" level="off"/>
  <logger name="io.grpc" level="warn"/>
  <logger name="io.netty" level="warn"/>
  <root level="info">
    <appender-ref ref="console"/>
  </root>
</configuration>
