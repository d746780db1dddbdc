<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{1} - %msg%n%ex{3}</pattern>
    </encoder>
  </appender>
  <logger name="io.balsa.raft.net.socket.SocketTransport" level="info"/>
  <root level="warn">
    <appender-ref ref="console"/>
  </root>
</configuration>
