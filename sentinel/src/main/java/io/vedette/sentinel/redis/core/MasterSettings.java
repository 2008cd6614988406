package io.vedette.sentinel.redis.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The settings of one monitored master, from {@code sentinel.conf} and SENTINEL SET. */
final class MasterSettings {
  static final String NOTIFICATION_SCRIPT = "notification-script";
  static final String RECONFIG_SCRIPT = "client-reconfig-script";
  private static final String RENAME = "rename-command";
  static final String QUORUM = "quorum";

  int quorum;
  long downAfterMs;
  long failoverTimeoutMs;
  int parallelSyncs = 1;
  long rebootDownAfterMs;
  String user = "";
  String password = "";
  String notificationScript = "";
  String reconfigScript = "";

  /** The {@code rename-command} mappings, by uppercase original name. */
  final Map<String, String> renamed = new LinkedHashMap<>();

  MasterSettings(int quorum, SentinelContext context) {
    this.quorum = quorum;
    downAfterMs = context.ms(SentinelInterval.DEFAULT_DOWN_AFTER);
    failoverTimeoutMs = context.ms(SentinelInterval.DEFAULT_FAILOVER_TIMEOUT);
  }

  String commandName(String command) {
    return renamed.getOrDefault(command, command);
  }

  static int arguments(String option) {
    return option.equals(RENAME) ? 2 : 1;
  }

  /** Whether the option exists. {@value #QUORUM} is valid only in SENTINEL SET. */
  static boolean has(String option) {
    return switch (option) {
      case "down-after-milliseconds",
          "failover-timeout",
          "parallel-syncs",
          "master-reboot-down-after-period",
          "auth-pass",
          "auth-user",
          NOTIFICATION_SCRIPT,
          RECONFIG_SCRIPT,
          RENAME,
          QUORUM ->
          true;
      default -> false;
    };
  }

  /**
   * Sets a known option.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  void set(String option, List<String> values) {
    String value = values.getFirst();
    switch (option) {
      case "down-after-milliseconds" -> downAfterMs = number(value, 1);
      case "failover-timeout" -> failoverTimeoutMs = number(value, 1);
      case "parallel-syncs" -> parallelSyncs = (int) number(value, 1);
      case "master-reboot-down-after-period" -> rebootDownAfterMs = number(value, 0);
      case QUORUM -> quorum = (int) number(value, 1);
      case "auth-pass" -> password = value;
      case "auth-user" -> user = value;
      case NOTIFICATION_SCRIPT -> notificationScript = value;
      case RECONFIG_SCRIPT -> reconfigScript = value;
      case RENAME -> {
        String command = value.toUpperCase(Locale.ROOT);
        if (command.isEmpty() || values.get(1).isEmpty()) {
          throw new IllegalArgumentException("the command name must not be empty");
        }
        renamed.remove(command);
        if (!command.equalsIgnoreCase(values.get(1))) {
          renamed.put(command, values.get(1));
        }
      }
      default -> throw new IllegalArgumentException("unknown option " + option);
    }
  }

  static long number(String text, long minimum) {
    long number = Long.parseLong(text);
    if (number < minimum || number > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(text + " is out of range");
    }
    return number;
  }

  /** The options with their values, without the master's name. */
  List<StateLine> lines() {
    List<StateLine> lines = new ArrayList<>();
    add(
        lines,
        "down-after-milliseconds",
        downAfterMs,
        SentinelInterval.DEFAULT_DOWN_AFTER.standardMs);
    add(
        lines,
        "failover-timeout",
        failoverTimeoutMs,
        SentinelInterval.DEFAULT_FAILOVER_TIMEOUT.standardMs);
    add(lines, "parallel-syncs", parallelSyncs, 1);
    add(lines, "master-reboot-down-after-period", rebootDownAfterMs, 0);
    add(lines, NOTIFICATION_SCRIPT, notificationScript);
    add(lines, RECONFIG_SCRIPT, reconfigScript);
    add(lines, "auth-pass", password);
    add(lines, "auth-user", user);
    renamed.forEach(
        (command, name) -> lines.add(new StateLine(List.of(RENAME, command, name), false)));
    return lines;
  }

  private static void add(List<StateLine> lines, String option, long value, long standard) {
    lines.add(new StateLine(List.of(option, Long.toString(value)), value == standard));
  }

  private static void add(List<StateLine> lines, String option, String value) {
    if (!value.isEmpty()) {
      lines.add(new StateLine(List.of(option, value), false));
    }
  }
}
