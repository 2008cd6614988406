package io.vedette.protocol.command;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Provides the error replies for Redis commands that Vedette does not support, so that clients get
 * a reason instead of an unknown-command error. These commands have the flag {@link
 * CommandFlag#ABSENT} in the {@link CommandTable}.
 */
public final class UnsupportedCommands {
  /** Redis's error message when cluster mode is off. */
  private static final String NO_CLUSTER = "ERR This instance has cluster support disabled";

  private static final String MEMBER_EXPIRY =
      "saddex sexpire sexpireat sexpiretime spersist spexpire spexpireat spexpiretime spttl sttl";

  private static final Map<String, String> REASONS = new HashMap<>();

  static {
    REASONS.put("himport", "use HSET, in a pipeline for many hashes");
    for (String name : MEMBER_EXPIRY.split(" ")) {
      REASONS.put(name, "set members cannot expire; use a hash with HEXPIRE, or a sorted set");
    }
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
}
