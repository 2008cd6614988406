package io.vedette.sentinel.redis;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.Fallback;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.sentinel.redis.core.StateLine;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.tls.TlsDirectives;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Parses a {@code sentinel.conf} in Redis Sentinel's format. */
final class RedisSentinelSettings {
  static final Directive<Integer> PORT =
      Directive.integer("port", ConnectionDirectives.DEFAULT_SENTINEL_PORT, 0, 65_535);
  static final Directive<List<String>> BIND = Directive.texts("bind", "*", "-::*");
  static final Directive<String> DIR = Directive.text("dir", ".");
  static final Directive<Boolean> PROTECTED_MODE = Directive.yesNo("protected-mode", false);
  static final Directive<String> ACL_FILE = Directive.text("aclfile", "");
  static final String USER = "user";

  /** The directives that the client port applies. Release 0.8 accepted any socket option. */
  private static final List<Directive<?>> OF_PORT =
      List.of(
          LoginDirectives.PUBSUB_DEFAULT,
          LoginDirectives.ACLLOG_MAX_LEN,
          ConnectionDirectives.TCP_BACKLOG.lenientInFiles(),
          ConnectionDirectives.TCP_KEEPALIVE.lenientInFiles());

  /** Directives that restrict access, and that are therefore unsafe to ignore. */
  private static final List<Directive<?>> UNSUPPORTED =
      List.of(
          Directive.texts("rename-command")
              .unless(_ -> "a sentinel cannot rename its commands; restrict them with ACL rules"),
          Directive.texts("loadmodule").unless(_ -> "modules are not supported"),
          Directive.text("socket-mark-id", "0")
              .unless(mark -> mark.equals("0") ? null : "socket marks are not supported"));

  /** The {@code sentinel} lines that Redis accepts although they are incomplete or meaningless. */
  private static final Pattern UNUSABLE_STATE =
      Pattern.compile("(?i)|known-sentinel \\S+ \\S+ \\d+|parallel-syncs \\S+ (0|-\\d+)");

  private static final String SENTINEL = "sentinel";

  final ConfigSet values = new ConfigSet(directives());
  final Path file;

  /** Lines that begin with {@code sentinel}. */
  final List<ConfigLine> state = new ArrayList<>();

  /** Lines that begin with {@code user}. */
  final List<ConfigLine> users = new ArrayList<>();

  /** The arguments of the {@code sentinel} lines in included files and on the command line. */
  final List<List<String>> externalState = new ArrayList<>();

  final List<String> warnings = new ArrayList<>();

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
        addState(line);
      } else if (name.equals(USER) && !line.arguments().isEmpty()) {
        users.add(line);
      } else {
        others.add(line);
      }
    }
    values.load(others);
    if (!users.isEmpty() && !get(ACL_FILE).isEmpty()) {
      throw users.getFirst().refused("'aclfile' cannot be combined with 'user' lines");
    }
    state.removeAll(state.stream().filter(this::isOutdatedMonitor).toList());
    warnings.addAll(values.warnings());
    values
        .idle()
        .forEach((reason, names) ->
            warnings.add("Ignoring " + String.join(", ", names) + ": " + reason));
  }

  private void addState(ConfigLine line) {
    if (UNUSABLE_STATE.matcher(String.join(" ", line.arguments())).matches()) {
      warnings.add("Ignoring '" + line.text() + "': the value is missing or out of range");
      return;
    }
    state.add(line);
    if (isExternal(line)) {
      externalState.add(line.arguments());
    }
  }

  private boolean isExternal(ConfigLine line) {
    return !line.source().equals(file.toString());
  }

  /** Whether the main file has a newer address for the master of this {@code monitor} line. */
  private boolean isOutdatedMonitor(ConfigLine line) {
    List<String> subject = StateLine.subject(line.arguments());
    return isExternal(line)
        && subject.getFirst().equals("monitor")
        && state.stream()
            .anyMatch(saved ->
                !isExternal(saved) && StateLine.subject(saved.arguments()).equals(subject));
  }

  Map<String, String> portSettings() {
    return values.matching(OF_PORT.stream().map(Directive::name).toList());
  }

  private static Directives directives() {
    List<Directive<?>> all = new ArrayList<>(ServiceDirectives.ALL);
    all.addAll(List.of(PORT, BIND, DIR, PROTECTED_MODE, ACL_FILE, Watchdog.EXIT));
    all.addAll(List.of(LoginDirectives.REQUIREPASS, LoginDirectives.MAXCLIENTS));
    all.addAll(OF_PORT);
    all.addAll(TlsDirectives.all());
    all.addAll(UNSUPPORTED);
    Directives own = Directives.of(all);
    ServerDirectiveNames.ALL.stream()
        .filter(name -> own.inFile(name) == null && !name.equals(USER))
        .forEach(name -> all.add(Directive.texts(name).noOp("not used by a sentinel")));
    return Directives.of(all)
        .withFallbacks(
            Map.of(
                LoginDirectives.MAXCLIENTS.name(),
                Fallback.MAXIMUM,
                "loadmodule",
                Fallback.OPTIONAL_MODULE));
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
