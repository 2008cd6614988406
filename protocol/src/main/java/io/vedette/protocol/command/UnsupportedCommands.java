package io.vedette.protocol.command;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Provides the error replies for Redis commands that Vedette does not support, so that clients get
 * a reason instead of an unknown-command error. These commands have the flag {@link
 * CommandFlag#ABSENT} in the {@link CommandTable}.
 */
public final class UnsupportedCommands {
  /** Redis's error message when cluster mode is off. */
  private static final String NO_CLUSTER = "ERR This instance has cluster support disabled";

  /** The reason given for rejecting stream deduplication. */
  public static final String NO_PRODUCERS = "idempotent stream producers are not implemented";

  private static final Set<String> PRODUCER_COMMANDS = Set.of("xcfgset", "xidmprecord");
  private static final Map<String, String> REASONS = new HashMap<>();

  static {
    PRODUCER_COMMANDS.forEach(name -> REASONS.put(name, NO_PRODUCERS));
    REASONS.put("module", "this server cannot load modules");
    REASONS.put("migrate", "use DUMP and RESTORE to copy keys to another server");
  }

  private UnsupportedCommands() {}

  /** Returns the error for an unsupported command, including the error prefix. */
  public static String errorMessage(CommandSpec spec) {
    String family = spec.container() == null ? spec.name() : spec.container().name();
    String reason = REASONS.get(family);
    return reason == null
        ? NO_CLUSTER
        : "ERR " + family.toUpperCase(Locale.ROOT) + " is not supported: " + reason;
  }

  /** Whether a replica can skip the command, because it changes no state that Vedette keeps. */
  public static boolean isSkippedInReplication(String name) {
    return PRODUCER_COMMANDS.contains(name);
  }
}
