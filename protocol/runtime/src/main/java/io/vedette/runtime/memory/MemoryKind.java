package io.vedette.runtime.memory;

import java.util.Locale;

/** The kinds of memory that the {@link MemoryLedger} counts. They do not overlap. */
public enum MemoryKind {
  /** Keys and values. */
  DATA,
  /** Subscriptions, scripts, and watched and tracked keys. */
  CLIENT_STATE,
  /** Replication backlogs. */
  BACKLOG,
  /** Writes beyond the backlogs that wait for a replica or the disk. */
  LAG,
  /** Spare slab cells, recorded replies, and replies that a proxy is receiving. */
  INTERNAL,
  /** Old values that a snapshot has yet to write. */
  SNAPSHOT,
  /** Snapshots that replicas load beside their data. */
  RESYNC,
  /** Values of cross-shard transactions. */
  TRANSACTIONS,
  /** Commands that are arriving at a shard copy, or wait for it. */
  INPUT,
  /**
   * The commands of a proxy's clients. They have their own budget, because they wait for a copy's
   * input.
   */
  PROXY_INPUT,
  /** Unparsed pipelines of clients that do not read their replies yet. */
  READ_AHEAD,
  /** Unsent output of ordinary clients. */
  REPLIES,
  /** Unsent output of subscribers and monitors. */
  MESSAGES;

  /** Returns the name in INFO fields and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
