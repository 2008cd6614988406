package io.vedette.embedded;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.vedette.runtime.logging.LogThreshold;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.LogRateLimiter;
import io.vedette.runtime.process.MemberContext;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Writes the events of one embedded member to its log file. The application's appenders get only
 * its warnings and errors, and nothing after its crash. Needs Logback as the backend.
 */
final class MemberLog extends TurboFilter {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);
  private static final Executor NEXT_CHECK =
      CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

  private final MemberContext member = MemberContext.current();
  private final LogRateLimiter warnings = LogRateLimiter.forAllWarnings();
  private final LoggerContext backend = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final PrintStream file;
  private boolean isClosed;

  private MemberLog(PrintStream file) {
    this.file = file;
  }

  /** Starts the log of the calling member. */
  static void open(Path path) throws IOException {
    // Unlike a channel, this stream stays open when a thread is interrupted.
    MemberLog log =
        new MemberLog(
            new PrintStream(
                new FileOutputStream(path.toFile(), true), true, StandardCharsets.UTF_8));
    log.keepInstalled();
    log.member.onHalt(MemberContext.Stage.LOG, log::close);
  }

  private synchronized void close() {
    isClosed = true;
    backend.getTurboFilterList().remove(this);
    file.close();
  }

  /**
   * Spring Boot removes all filters when a context starts or closes. Logback has no event for the
   * latter, so this method polls.
   */
  private synchronized void keepInstalled() {
    if (!isClosed) {
      if (!backend.getTurboFilterList().contains(this)) {
        // While a context starts, Spring has a filter that denies all events.
        backend.getTurboFilterList().add(0, this);
      }
      NEXT_CHECK.execute(this::keepInstalled);
    }
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
    if (MemberContext.current() != member) {
      return FilterReply.NEUTRAL;
    }
    boolean isWarning = level.isGreaterOrEqual(Level.WARN);
    boolean isLibrary =
        logger.getName().startsWith("akka.") || logger.getName().startsWith("io.netty.");
    // After a halt, only the context may explain why the member does not stop.
    if (member.isHalted() && !logger.getName().equals(EmbeddedContext.class.getName())
        || isLibrary && !isWarning
        || !LogThreshold.isEnabledForEmbeddedMember(
            org.slf4j.event.Level.valueOf(level.levelStr))) {
      return FilterReply.DENY;
    }
    if (format == null) {
      // The caller only asks whether the level is enabled.
      return FilterReply.ACCEPT;
    }
    FormattingTuple event = MessageFormatter.arrayFormat(format, values);
    Optional<String> message =
        isWarning ? warnings.filter(event.getMessage()) : Optional.of(event.getMessage());
    message.ifPresent(it -> write(logger, level, it, cause == null ? event.getThrowable() : cause));
    return isWarning && message.isPresent() ? FilterReply.NEUTRAL : FilterReply.DENY;
  }

  private void write(Logger logger, Level level, String message, Throwable cause) {
    String name = logger.getName().substring(logger.getName().lastIndexOf('.') + 1);
    String trace = cause == null ? "" : ThrowableProxyUtil.asString(new ThrowableProxy(cause));
    file.print(
        String.format(
            Locale.ROOT,
            "%s %-5s %s - %s%n%s",
            TIME.format(LocalDateTime.now()),
            level,
            name,
            message,
            trace));
  }
}
