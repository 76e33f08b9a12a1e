<configuration>
  <shutdownHook/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%date %level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <appender name="queued" class="ch.qos.logback.classic.AsyncAppender">
    <filter class="ch.qos.logback.core.filter.EvaluatorFilter">
      <evaluator class="ch.qos.logback.classic.boolex.OnMarkerEvaluator"><marker>FIRST_SIGNATURE</marker></evaluator>
      <onMatch>DENY</onMatch>
    </filter>
    <neverBlock>true</neverBlock>
    <queueSize>4096</queueSize>
    <appender-ref ref="console"/>
  </appender>
  <appender name="direct" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="ch.qos.logback.core.filter.EvaluatorFilter">
      <evaluator class="ch.qos.logback.classic.boolex.OnMarkerEvaluator"><marker>FIRST_SIGNATURE</marker></evaluator>
      <onMismatch>DENY</onMismatch>
    </filter>
    <encoder><pattern>%date %level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <root level="info">
    <appender-ref ref="queued"/>
    <appender-ref ref="direct"/>
  </root>
</configuration>
