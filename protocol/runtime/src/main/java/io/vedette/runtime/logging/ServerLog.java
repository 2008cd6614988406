package io.vedette.runtime.logging;

import io.vedette.runtime.process.LogRateLimiter;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Writes the log of a standalone server, or of a sentinel that monitors Redis masters, in the
 * format of redis-server: {@code 4711:M 22 Nov 2026 02:09:47.123 * Ready to accept connections}.
 * Redis tools can parse this format, and the class starts much faster than a full logging library.
 *
 * <p>Output goes to standard output, or to the file set with {@link #toFile}. Thread-safe.
 */
public final class ServerLog implements SLF4JServiceProvider {
  private static final String SLF4J_VERSION = "2.0.99";
  private static final String[] MONTHS = {
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"
  };
  private static final long PID = ProcessHandle.current().pid();

  private static final LogRateLimiter WARNINGS = LogRateLimiter.forAllWarnings();

  /** Redis's role marker: M for a master, S for a replica, X for a sentinel. */
  private static volatile char role = 'M';

  /** The syslog destination; null unless {@code syslog-enabled} is set. */
  private static volatile SystemLog system;

  private final Map<String, Logger> loggers = new ConcurrentHashMap<>();
  private final IMarkerFactory markers = new BasicMarkerFactory();
  private final MDCAdapter context = new NOPMDCAdapter();

  /** Created by SLF4J. */
  public ServerLog() {}

  /** Makes this the process's log; to be called before anything logs. */
  public static void install() {
    System.setProperty("slf4j.provider", ServerLog.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
  }

  /** Also sends log lines to syslog. */
  public static void toSystem(SystemLog log) {
    system = log;
  }

  /** Sets the role marker to replica or master. */
  public static void setReplica(boolean isOn) {
    role = isOn ? 'S' : 'M';
  }

  /** Sets the role marker to sentinel. */
  public static void markSentinel() {
    role = 'X';
  }

  /**
   * Appends standard output to a file, which is reopened after log rotation.
   *
   * @throws IOException if the file cannot be opened
   */
  public static void toFile(String path) throws IOException {
    System.setOut(new PrintStream(new LogFile(Path.of(path)), true, StandardCharsets.UTF_8));
  }

  @Override
  public void initialize() {
    // The instance is fully initialized on construction.
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> loggers.computeIfAbsent(name, LineLogger::new);
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return context;
  }

  @Override
  public String getRequestedApiVersion() {
    return SLF4J_VERSION;
  }

  static String month(LocalDateTime at) {
    return MONTHS[at.getMonthValue() - 1];
  }

  private static char sign(Level level) {
    return switch (level) {
      case ERROR, WARN -> '#';
      case INFO -> '*';
      case DEBUG, TRACE -> '.';
    };
  }

  /** Formats a log line without the line terminator. */
  static String line(long pid, LocalDateTime at, Level level, String text) {
    return String.format(
        Locale.ROOT,
        "%d:%c %02d %s %d %02d:%02d:%02d.%03d %c %s",
        pid,
        role,
        at.getDayOfMonth(),
        month(at),
        at.getYear(),
        at.getHour(),
        at.getMinute(),
        at.getSecond(),
        at.getNano() / 1_000_000,
        sign(level),
        text);
  }

  /** Formats the frames of a failure and of its causes. Each line starts with a line break. */
  private static String stackTrace(Throwable failure) {
    StringBuilder text = new StringBuilder();
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
      if (cause != failure) {
        text.append("\nCaused by: ").append(cause);
      }
      for (StackTraceElement frame : cause.getStackTrace()) {
        text.append("\n\tat ").append(frame);
      }
    }
    return text.toString();
  }

  /** Suppresses library messages below warning level, unless {@code loglevel} is debug. */
  private static final class LineLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    private final boolean library;

    LineLogger(String name) {
      this.name = name;
      this.library = name.startsWith("akka.") || name.startsWith("io.netty.");
    }

    private boolean isEnabled(Level at) {
      LogLevel level = LogThreshold.get();
      return level.isEnabled(at)
          && !MemberContext.current().isWarmUp()
          && (!library || at.toInt() >= Level.WARN.toInt() || level == LogLevel.DEBUG);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level at, Marker marker, String pattern, Object[] arguments, Throwable cause) {
      String text = MessageFormatter.basicArrayFormat(pattern, arguments);
      String fullMessage = cause == null ? text : text + ": " + cause;
      if (at.toInt() < Level.WARN.toInt()) {
        write(at, fullMessage, cause);
      } else {
        WARNINGS.filter(fullMessage).ifPresent(message -> write(at, message, cause));
      }
    }

    private static void write(Level at, String fullMessage, Throwable cause) {
      LocalDateTime now = LocalDateTime.now();
      String trace = cause != null && at == Level.ERROR ? stackTrace(cause) : "";
      System.out.println(line(PID, now, at, fullMessage) + trace);
      SystemLog copy = system;
      if (copy != null) {
        copy.log(now, sign(at), fullMessage);
      }
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return isEnabled(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
      return isEnabled(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
      return isEnabled(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
      return isEnabled(Level.ERROR);
    }
  }
}
