<!-- Machine-readable: one object per line. -->
<included>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.balsa.server.main.logging.JsonLines" />
  </appender>
</included>
