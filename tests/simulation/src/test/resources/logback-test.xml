<!-- Simulated members are meant to fail, and a run tells its own story. -->
<configuration>
  <root level="OFF"/>
</configuration>
