package io.vedette.deploy;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import ch.qos.logback.core.status.NopStatusListener;
import io.vedette.runtime.logging.LogFile;
import io.vedette.runtime.logging.LogLevel;
import io.vedette.runtime.logging.LogThreshold;
import io.vedette.runtime.process.LogRateLimiter;
import io.vedette.runtime.process.MemberContext;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Marker;

/**
 * Configures logging for nodes, proxies, sentinels and tools: one line per event on standard
 * output.
 *
 * <p>The configuration is in code because parsing XML and patterns adds about a tenth to the
 * startup time. A file given with {@code -Dlogback.configurationFile} overrides it.
 */
public final class ProcessLog extends ContextAwareBase implements Configurator {
  private static final Map<String, Level> LIBRARIES =
      Map.of(
          // The sentinels report unreachable peers; these loggers would log every reconnect
          // attempt.
          "akka.remote", Level.ERROR,
          "akka.cluster", Level.ERROR,
          "akka.stream.scaladsl.RestartWithBackoffFlow", Level.ERROR,
          "akka.stream.Materializer", Level.ERROR,
          // A port in use is reported as one line on standard error, without this logger's stack
          // trace.
          "akka.io.TcpListener", Level.OFF,
          "akka.event.slf4j", Level.WARN,
          "akka.actor.CoordinatedShutdown", Level.ERROR,
          "io.netty", Level.WARN);

  /** Created by Logback. */
  public ProcessLog() {}

  @Override
  public ExecutionStatus configure(LoggerContext log) {
    LogFile.rotateStandardOutput();
    log.addTurboFilter(new WarmUpFilter());
    if (System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    log.getStatusManager().add(new NopStatusListener());
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setContext(log);
    encoder.setLayout(new Line(ZoneId.systemDefault()));
    ConsoleAppender<ILoggingEvent> out = new ConsoleAppender<>();
    out.setContext(log);
    out.setEncoder(encoder);
    out.start();
    Logger root = log.getLogger(Logger.ROOT_LOGGER_NAME);

    root.addAppender(out);
    followLogLevel(log);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  static void followLogLevel(LoggerContext log) {
    LogThreshold.setBackend(level -> setLevels(log, level));
  }

  private static void setLevels(LoggerContext log, LogLevel threshold) {
    Level minimum =
        switch (threshold) {
          case DEBUG -> Level.DEBUG;
          case VERBOSE, NOTICE -> Level.INFO;
          case WARNING -> Level.WARN;
          case NOTHING -> Level.OFF;
        };
    log.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(minimum);
    LIBRARIES.forEach((name, level) ->
        log.getLogger(name).setLevel(level.isGreaterOrEqual(minimum) ? level : minimum));
  }

  /** Drops the events of the warm-up's scratch copies. */
  private static final class WarmUpFilter extends TurboFilter {
    @Override
    public FilterReply decide(
        Marker marker,
        Logger logger,
        Level level,
        String format,
        Object[] arguments,
        Throwable cause) {
      return MemberContext.current().isWarmUp() ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
  }

  /**
   * Formats an event as {@code 2026-11-22 02:09:47.123 INFO Proxy - listens}, followed by any stack
   * trace. A warning or error that is repeated too often yields no output.
   */
  static final class Line extends LayoutBase<ILoggingEvent> {
    private final DateTimeFormatter time;
    private final LogRateLimiter warnings = LogRateLimiter.forAllWarnings();

    Line(ZoneId zone) {
      time = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(zone);
    }

    @Override
    public String doLayout(ILoggingEvent event) {
      String message = String.valueOf(event.getFormattedMessage());
      return event.getLevel().isGreaterOrEqual(Level.WARN)
          ? warnings.filter(message).map(text -> format(event, text)).orElse("")
          : format(event, message);
    }

    private String format(ILoggingEvent event, String message) {
      String level = event.getLevel().toString();
      String logger = event.getLoggerName();
      return time.format(event.getInstant())
          + (level.length() < "ERROR".length() ? " " + level + "  " : " " + level + " ")
          + logger.substring(logger.lastIndexOf('.') + 1)
          + " - "
          + message
          + "\n"
          + ThrowableProxyUtil.asString(event.getThrowableProxy());
    }
  }
}
