package io.vedette.sentinel.redis.core;

import io.vedette.runtime.logging.LogLevel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** This sentinel's global settings, from {@code sentinel.conf} and SENTINEL CONFIG SET. */
final class LocalSentinelSettings {
  static final String USER = "sentinel-user";
  static final String PASSWORD = "sentinel-pass";
  static final String ALLOWED_PEERS = "allowed-peers";

  /** A top-level directive, without the {@code sentinel} prefix. */
  static final String LOGLEVEL = "loglevel";

  private static final String RESOLVE_NAMES = "resolve-hostnames";
  private static final String ANNOUNCE_NAMES = "announce-hostnames";
  private static final String ANNOUNCE_IP = "announce-ip";
  private static final String ANNOUNCE_PORT = "announce-port";
  private static final String YES = "yes";
  private static final String NO = "no";
  private static final int MAX_PORT = 65_535;

  /** The default values, in the order of SENTINEL CONFIG GET. */
  private static final Map<String, String> STANDARD = new LinkedHashMap<>();

  static {
    STANDARD.put(RESOLVE_NAMES, NO);
    STANDARD.put(ANNOUNCE_NAMES, NO);
    STANDARD.put(ANNOUNCE_IP, "");
    STANDARD.put(ANNOUNCE_PORT, "0");
    STANDARD.put(USER, "");
    STANDARD.put(PASSWORD, "");
    STANDARD.put(ALLOWED_PEERS, "");
  }

  final LocalSentinel self;
  private final Map<String, String> values = new LinkedHashMap<>(STANDARD);
  private AllowedPeers allowedPeers = new AllowedPeers("");

  /** {@code deny-scripts-reconfig}: whether only the configuration file can set scripts. */
  boolean deniesScripts = true;

  LocalSentinelSettings(LocalSentinel self) {
    this.self = self;
    set(LOGLEVEL, self.logLevel().name());
  }

  /** Whether the option is global, so that its line has no master name. */
  static boolean isGlobalOption(String option) {
    return STANDARD.containsKey(option)
        || Set.of("myid", "current-epoch", "deny-scripts-reconfig").contains(option);
  }

  boolean has(String option) {
    return values.containsKey(option);
  }

  /**
   * Validates and normalizes a value.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static String checked(String option, String value) {
    return switch (option) {
      case RESOLVE_NAMES, ANNOUNCE_NAMES -> isYes(value) ? YES : NO;
      case LOGLEVEL -> level(value).name().toLowerCase(Locale.ROOT);
      case ANNOUNCE_PORT -> {
        int number = Integer.parseInt(value);
        if (number < 0 || number > MAX_PORT) {
          throw new IllegalArgumentException("invalid port number");
        }
        yield Integer.toString(number);
      }
      case ALLOWED_PEERS -> new AllowedPeers(value).isRestricted() ? value : "";
      default -> value;
    };
  }

  static boolean isYes(String value) {
    if (!value.equalsIgnoreCase(YES) && !value.equalsIgnoreCase(NO)) {
      throw new IllegalArgumentException("argument must be 'yes' or 'no'");
    }
    return value.equalsIgnoreCase(YES);
  }

  static LogLevel level(String value) {
    return LogLevel.valueOf(value.toUpperCase(Locale.ROOT));
  }

  void set(String option, String value) {
    values.put(option, checked(option, value));
    if (option.equals(ALLOWED_PEERS)) {
      allowedPeers = new AllowedPeers(value);
    }
  }

  AllowedPeers allowedPeers() {
    return allowedPeers;
  }

  Map<String, String> all() {
    return values;
  }

  List<StateLine> lines() {
    return STANDARD.keySet().stream().map(this::line).toList();
  }

  private StateLine line(String option) {
    String value = values.get(option);
    return new StateLine(List.of(option, value), value.equals(STANDARD.get(option)));
  }

  boolean resolvesNames() {
    return values.get(RESOLVE_NAMES).equals(YES);
  }

  boolean announcesNames() {
    return values.get(ANNOUNCE_NAMES).equals(YES);
  }

  String announcedHost(String local) {
    return values.get(ANNOUNCE_IP).isEmpty() ? local : values.get(ANNOUNCE_IP);
  }

  int announcedPort() {
    int announced = Integer.parseInt(values.get(ANNOUNCE_PORT));
    return announced == 0 ? self.port() : announced;
  }

  String user() {
    return values.get(USER);
  }

  String passwordOfSentinels() {
    return values.get(PASSWORD).isEmpty() ? self.password() : values.get(PASSWORD);
  }
}
