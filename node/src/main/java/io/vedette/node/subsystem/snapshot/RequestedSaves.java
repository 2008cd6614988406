package io.vedette.node.subsystem.snapshot;

import java.util.OptionalLong;

/**
 * Tracks the saves that proxies request as a part of saving all shards. Saves are numbered from 1
 * in the order of their start, and a later save also satisfies the request for an earlier one.
 */
final class RequestedSaves {
  enum Outcome {
    PENDING,
    SAVED,
    FAILED
  }

  private long requested;
  private long saved;
  private long failed;
  private long databaseSavedAtSeconds;

  void add(long number, long lastDatabaseSaveSeconds) {
    requested = number;
    databaseSavedAtSeconds = lastDatabaseSaveSeconds;
  }

  void onSaved(long number) {
    saved = number;
  }

  void onFailed(long number) {
    failed = number;
  }

  Outcome outcomeOf(long number) {
    if (saved >= number) {
      return Outcome.SAVED;
    }
    return failed >= number ? Outcome.FAILED : Outcome.PENDING;
  }

  boolean isPending() {
    return outcomeOf(requested) == Outcome.PENDING;
  }

  /**
   * Returns the database's LASTSAVE from before the request, until the save has succeeded. Proxies
   * report the oldest time of all masters, which would otherwise advance as soon as the shard with
   * the oldest file has saved.
   */
  OptionalLong heldLastSaveSeconds() {
    return saved < requested ? OptionalLong.of(databaseSavedAtSeconds) : OptionalLong.empty();
  }
}
