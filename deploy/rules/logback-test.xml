<!-- The log of all tests. Processes have theirs from ProcessLog. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- A peer that is down is reported by the sentinels; remoting would say so at every attempt. -->
  <logger name="akka.remote.artery" level="ERROR"/>
  <logger name="akka.stream.scaladsl.RestartWithBackoffFlow" level="ERROR"/>
  <logger name="akka.stream.Materializer" level="ERROR"/>
  <logger name="akka.remote" level="ERROR"/>
  <logger name="akka.cluster" level="ERROR"/>
  <!-- A port in use is a line on standard error, not a stack trace. -->
  <logger name="akka.io.TcpListener" level="OFF"/>
  <logger name="akka.event.slf4j" level="WARN"/>
  <logger name="akka.actor.CoordinatedShutdown" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="OUT"/>
  </root>
</configuration>
