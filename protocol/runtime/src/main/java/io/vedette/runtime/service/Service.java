package io.vedette.runtime.service;

import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.logging.ServerLog;
import io.vedette.runtime.logging.SystemLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Integrates a process with the operating system: it sets up the log, daemonizes, writes the pid
 * file and notifies the service manager.
 */
public final class Service {
  /** The default pid file of a daemon. */
  private static final String PID_FILE = "/var/run/redis.pid";

  private final ConfigSet config;
  private final Supervision supervision;
  private final boolean daemon;
  private final Path directory;

  /** The pid file; null if none was written. */
  private Path pidFile;

  /**
   * @param directory the base of relative file names
   */
  public Service(ConfigSet config, Path directory) {
    this.directory = directory;
    this.config = config;
    this.supervision = config.get(ServiceDirectives.SUPERVISED).in(System.getenv());
    this.daemon = config.get(ServiceDirectives.DAEMONIZE) && supervision == Supervision.NO;
  }

  /**
   * If {@code daemonize} is set and this is the parent process, starts the daemon and exits.
   *
   * @param input the bytes read from standard input
   */
  public void daemonizeIfRequested(byte[] input) throws IOException {
    if (daemon && !Daemon.isDaemonProcess()) {
      System.exit(Daemon.start(input));
    }
  }

  public void openLog() throws ConfigException {
    ServiceDirectives.applyLogLevel(config);
    if (!config.get(ServiceDirectives.LOGFILE).isEmpty()) {
      try {
        ServerLog.toFile(directory.resolve(config.get(ServiceDirectives.LOGFILE)).toString());
      } catch (IOException e) {
        throw new ConfigException("can't open the log file: " + e.getMessage());
      }
    }
    if (config.get(ServiceDirectives.SYSLOG_ENABLED)) {
      ServerLog.toSystem(
          new SystemLog(
              SystemLog.SOCKET,
              config.get(ServiceDirectives.SYSLOG_IDENT),
              config.get(ServiceDirectives.SYSLOG_FACILITY),
              ProcessHandle.current().pid()));
    }
  }

  /** Called when the process's ports are open. */
  public void onStarted() throws IOException {
    String name = config.get(ServiceDirectives.PIDFILE);
    if (daemon || !name.isEmpty()) {
      writePid(directory.resolve(name.isEmpty() ? PID_FILE : name));
    }
    if (daemon) {
      Daemon.detach();
    }
  }

  /**
   * Called when the process has loaded its data.
   *
   * @param threads the threads that serve clients
   */
  public void onReady(List<Executor> threads) {
    supervision.ready(System.getenv(), threads);
  }

  /** Called as the last step of shutdown. */
  public void onExit() {
    try {
      if (pidFile != null) {
        Files.deleteIfExists(pidFile);
      }
    } catch (IOException e) {
      log().warn("Failed to remove the PID file: {}", e.getMessage());
    }
  }

  /** Writes the pid file. As in redis-server, a failure is not fatal. */
  private void writePid(Path file) {
    try {
      pidFile = Files.writeString(file, ProcessHandle.current().pid() + "\n");
    } catch (IOException e) {
      log().warn("Failed to write the PID file: {}", e.toString());
    }
  }

  private static Logger log() {
    return LoggerFactory.getLogger("Server");
  }
}
