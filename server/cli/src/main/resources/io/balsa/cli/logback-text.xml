<!-- Human-readable. -->
<included>
  <!-- Untrusted input cannot forge a log line. -->
  <conversionRule conversionWord="msg" class="io.balsa.server.main.logging.PrintableMessageConverter"/>
  <conversionRule conversionWord="ex" class="io.balsa.server.main.logging.PrintableExceptionConverter"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %msg%n%ex</pattern>
    </encoder>
  </appender>
</included>
