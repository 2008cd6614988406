package io.vedette.sentinel.redis;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.transport.tls.TlsDirectives;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Parses a {@code sentinel.conf} in Redis Sentinel's format. */
final class RedisSentinelSettings {
  static final Directive<Integer> PORT = Directive.integer("port", 26_379, 0, 65_535);
  static final Directive<List<String>> BIND = Directive.texts("bind", "*", "-::*");
  static final Directive<String> DIR = Directive.text("dir", ".");
  static final Directive<Boolean> PROTECTED_MODE = Directive.yesNo("protected-mode", false);
  static final Directive<Long> ACLLOG_MAX_LEN =
      Directive.number("acllog-max-len", 128, 0, Long.MAX_VALUE);
  static final String USER = "user";

  /** Server directives that occur in Redis Sentinel's files, where they also have no effect. */
  private static final List<String> SERVER_ONLY_DIRECTIVES =
      List.of(
          "enable-debug-assert",
          "enable-debug-command",
          "enable-module-command",
          "enable-protected-configs",
          "latency-tracking-info-percentiles",
          "repl-diskless-sync-delay",
          "save");

  private static final String SENTINEL = "sentinel";

  final ConfigSet values = new ConfigSet(directives());
  final Path file;

  /** Lines that begin with {@code sentinel}. */
  final List<ConfigLine> state = new ArrayList<>();

  /** Lines that begin with {@code user}. */
  final List<ConfigLine> users = new ArrayList<>();

  /**
   * @param lines of the file and of the command line
   * @throws ConfigException with file, line and reason
   */
  RedisSentinelSettings(Path file, List<ConfigLine> lines) throws ConfigException {
    this.file = file;
    List<ConfigLine> others = new ArrayList<>();
    for (ConfigLine line : lines) {
      String name = line.problem() == null ? line.name() : "";
      if (name.equals(SENTINEL)) {
        if (!line.source().equals(file.toString())) {
          throw line.refused(
              "the sentinel stores its state in "
                  + file
                  + ", so this directive must be in that file");
        }
        state.add(line);
      } else if (name.equals(USER)) {
        users.add(line);
      } else {
        others.add(line);
      }
    }
    values.load(others);
  }

  private static Directives directives() {
    List<Directive<?>> all = new ArrayList<>(ServiceDirectives.ALL);
    all.addAll(List.of(PORT, BIND, DIR, PROTECTED_MODE, ACLLOG_MAX_LEN, Watchdog.EXIT));
    all.addAll(List.of(LoginDirectives.REQUIREPASS, LoginDirectives.MAXCLIENTS));
    SERVER_ONLY_DIRECTIVES.forEach(
        name -> all.add(Directive.texts(name).noOp("applies only to servers")));
    return TlsDirectives.with(all.toArray(Directive<?>[]::new));
  }

  <T> T get(Directive<T> directive) {
    return values.get(directive);
  }

  /** The port at which other sentinels connect to this one. */
  int announcedPort() {
    return TlsDirectives.announcedPort(values, get(PORT));
  }

  Path dir() {
    return Path.of(get(DIR));
  }
}
