package io.vedette.protocol.command;

import java.util.Locale;

/** Command flags, in the order in which {@code COMMAND} lists them. */
public enum CommandFlag {
  WRITE,
  READONLY,
  DENYOOM,
  MODULE,
  ADMIN,
  PUBSUB,
  NOSCRIPT,
  BLOCKING,
  LOADING,
  STALE,
  SKIP_MONITOR,
  SKIP_SLOWLOG,
  ASKING,
  FAST,
  NO_AUTH,
  NO_MANDATORY_KEYS,
  NO_ASYNC_LOADING,
  NO_MULTI,
  MOVABLEKEYS,
  ALLOW_BUSY,

  /** Runs only where {@code enable-debug-command} allows it; {@code COMMAND} does not show this. */
  PROTECTED,

  /** Used only between Vedette processes; {@code COMMAND} does not list the command. */
  INTERNAL,

  /** Available only on sentinels; shard copies and proxies do not list the command. */
  OF_SENTINELS,

  /** A read that may modify data as a side effect; {@code COMMAND} does not show this. */
  MAY_REPLICATE,

  /** Publishes a message, also on the replicas; {@code COMMAND} does not show this. */
  PUBLISHES,

  /** Runs a script, which may take a long time; {@code COMMAND} does not show this. */
  RUNS_SCRIPT,

  /** Unsupported. ACL rules apply as usual, and the error reply gives the reason. */
  ABSENT,

  /** Specific to Vedette, and omitted from the lists that clients compare with Redis's. */
  OURS;

  private final String text = name().toLowerCase(Locale.ROOT);

  /** Returns the name in {@code COMMAND} replies. */
  public String text() {
    return text;
  }

  /** Whether {@code COMMAND} shows this flag. */
  public boolean isShown() {
    return ordinal() < PROTECTED.ordinal();
  }

  int bit() {
    return 1 << ordinal();
  }
}
