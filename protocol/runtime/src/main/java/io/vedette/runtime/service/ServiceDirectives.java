package io.vedette.runtime.service;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.logging.LogLevel;
import io.vedette.runtime.logging.LogThreshold;
import io.vedette.runtime.logging.SystemLog;
import java.util.List;

/** The directives that configure {@link Service}. */
public final class ServiceDirectives {
  public static final Directive<LogLevel> LOGLEVEL =
      Directive.choice("loglevel", LogThreshold.DEFAULT);

  /** The log file; empty to log to standard output. */
  public static final Directive<String> LOGFILE = Directive.text("logfile", "").immutable();

  public static final Directive<Boolean> SYSLOG_ENABLED =
      Directive.yesNo("syslog-enabled", false).immutable();
  public static final Directive<String> SYSLOG_IDENT =
      Directive.text("syslog-ident", "redis").immutable();
  public static final Directive<SystemLog.Facility> SYSLOG_FACILITY =
      Directive.choice("syslog-facility", SystemLog.Facility.LOCAL0).immutable();

  /** The pid file. If it is empty, only a daemon writes one. */
  public static final Directive<String> PIDFILE = Directive.text("pidfile", "").immutable();

  public static final Directive<Boolean> DAEMONIZE =
      Directive.yesNo("daemonize", false).immutable();
  public static final Directive<Supervision> SUPERVISED =
      Directive.choice("supervised", Supervision.NO).immutable();

  public static final List<Directive<?>> ALL =
      List.of(
          LOGLEVEL,
          LOGFILE,
          SYSLOG_ENABLED,
          SYSLOG_IDENT,
          SYSLOG_FACILITY,
          PIDFILE,
          DAEMONIZE,
          SUPERVISED);

  private ServiceDirectives() {}

  /** Applies {@code loglevel} to the process, now and whenever it changes. */
  public static void applyLogLevel(ConfigSet config) {
    LogThreshold.set(config.get(LOGLEVEL));
    config.onChange(LOGLEVEL, LogThreshold::set);
  }
}
