package io.vedette.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.vedette.runtime.logging.LogLevel;
import io.vedette.runtime.logging.LogThreshold;
import io.vedette.runtime.process.MemberContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ProcessLogTest {
  private static String line(Level level, Throwable cause) {
    LoggingEvent event =
        new LoggingEvent(
            "", new LoggerContext().getLogger("a.b.Proxy"), level, "{}%", cause, new Object[] {7});
    event.setInstant(Instant.parse("2026-11-22T02:09:47.012Z"));
    return new ProcessLog.Line(ZoneOffset.UTC).doLayout(event);
  }

  @Test
  void onlyTheThreadsOfTheWarmUpAreSilent() throws Exception {
    LoggerContext log = new LoggerContext();
    new ProcessLog().configure(log);
    FutureTask<Boolean> isEnabled = new FutureTask<>(log.getLogger("Server")::isErrorEnabled);
    MemberContext.WARM_UP.call(() -> Thread.ofPlatform().start(isEnabled));
    assertThat(isEnabled.get()).isFalse();
    assertThat(log.getLogger("Server").isErrorEnabled()).isTrue();
  }

  @Test
  void limitsRepeatedWarningsButNoOtherEvents() {
    assertThat(countLinesOf(Level.WARN, 150)).isEqualTo(100);
    assertThat(countLinesOf(Level.INFO, 150)).isEqualTo(150);
  }

  private static long countLinesOf(Level level, int events) {
    LoggingEvent event =
        new LoggingEvent("", new LoggerContext().getLogger("Proxy"), level, "again", null, null);
    return Collections.nCopies(events, event).stream()
        .map(new ProcessLog.Line(ZoneOffset.UTC)::doLayout)
        .flatMap(String::lines)
        .count();
  }

  @Test
  void formatsALogEventAsOneLine() {
    assertThat(line(Level.INFO, null)).isEqualTo("2026-11-22 02:09:47.012 INFO  Proxy - 7%\n");
  }

  @Test
  void printsTheStackTraceAfterTheLogLine() {
    assertThat(line(Level.ERROR, new IllegalStateException("why")))
        .startsWith(
            "2026-11-22 02:09:47.012 ERROR Proxy - 7%\njava.lang.IllegalStateException: why\n\tat ")
        .endsWith("\n");
  }

  @Test
  void followsTheLogLevel() {
    LoggerContext log = new LoggerContext();
    ProcessLog.followLogLevel(log);
    try {
      LogThreshold.set(LogLevel.WARNING);
      assertThat(log.getLogger("Node").getEffectiveLevel()).isEqualTo(Level.WARN);
    } finally {
      LogThreshold.set(LogLevel.NOTICE);
    }
    assertThat(log.getLogger("Node").getEffectiveLevel()).isEqualTo(Level.INFO);
  }
}
