<configuration>
  <!-- Nothing that came from outside can forge a line. -->
  <conversionRule conversionWord="msg" class="io.balsa.server.telemetry.logging.PrintableMessageConverter"/>
  <conversionRule conversionWord="ex" class="io.balsa.server.telemetry.logging.PrintableExceptionConverter"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n%ex</pattern>
    </encoder>
  </appender>
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>
  <logger name="audit" level="off"/>
  <logger name="io.grpc" level="warn"/>
  <!-- Tells with a stack trace what the client is told with a status. -->
  <logger name="io.grpc.netty.NettyServerStream" level="off"/>
  <logger name="io.netty" level="warn"/>
  <root level="info">
    <appender-ref ref="console"/>
  </root>
</configuration>
