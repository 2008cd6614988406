package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.stats.SlowCommand;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.client.SlowReport;
import io.vedette.store.client.WaitCause;
import io.vedette.store.command.Session;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;

/**
 * Holds the most recent slow commands. The other logs of COMMANDLOG use it too, with a size in
 * bytes in place of the duration. Confined to the shard's thread.
 */
public final class SlowLog {
  /** Bounds the search for a reported command if {@code slowlog-max-len} is large. */
  private static final int MAX_SEARCHED = 1024;

  /** The time that a report may spend in the socket of a busy master and still find its entry. */
  private static final long MAX_TRANSIT_MS = 60_000;

  /** One stall delays many commands, and a few of them show it as well as all. */
  private static final int MAX_SIMILAR_WAITS = 3;

  /** A position in the log, which a proxy's report can complete once. */
  static final class Entry {
    private final long atMs;
    private final boolean isWait;
    private SlowCommand command;
    private boolean awaitsReport;

    private Entry(SlowCommand command, long atMs, boolean isWait, boolean awaitsReport) {
      this.isWait = isWait;
      this.atMs = atMs;
      this.command = command;
      this.awaitsReport = awaitsReport;
    }

    private long distanceMs(long startMs, long endMs) {
      return Math.max(0, Math.max(startMs - atMs, atMs - endMs));
    }

    long tookMicros() {
      return command.tookMicros();
    }

    void complete(SlowReport report, long tookMicros, WaitCause waitedFor) {
      awaitsReport = false;
      command =
          new SlowCommand(
              command.id(),
              command.atSeconds(),
              tookMicros,
              command.arguments(),
              report.clientAddress(),
              report.clientName(),
              waitedFor);
    }
  }

  private final ArrayDeque<Entry> latestFirst = new ArrayDeque<>();
  private int waitCount;
  private long nextId;
  private long clearedAtMs;

  void add(
      CommandSpec spec,
      Session by,
      CommandBatch batch,
      int command,
      long atMs,
      long tookMicros,
      DiagnosticsSettings limits,
      int maxEntries) {
    byte[][] arguments = limits.rules().excerpt(spec, batch, command);
    // A script has no address; the entry for the script call identifies the client.
    String address = by.client() == by ? by.remoteAddress() : "";
    // The session of a cross-shard transaction has no connection.
    boolean isProxied =
        by.client() == by && (by.proxy() != null || by.replies().wraps(NullSocket.INSTANCE));
    latestFirst.addFirst(
        new Entry(
            new SlowCommand(nextId++, atMs / 1000, tookMicros, arguments, address, by.name(), null),
            atMs,
            false,
            isProxied));
    shrink(maxEntries);
  }

  /** Adds a command that was slow only because it waited, unless others show the same wait. */
  void add(SlowReport report, long atMs, WaitCause waitedFor, int maxEntries) {
    long startMs = atMs - report.tookMicros() / 1000;
    long similar =
        latestFirst.stream()
            .limit(MAX_SEARCHED)
            .filter(it -> it.isWait && it.atMs > startMs && it.command.waitedFor() == waitedFor)
            .filter(it -> 2 * it.tookMicros() >= report.tookMicros())
            .count();
    if (similar >= MAX_SIMILAR_WAITS) {
      return;
    }
    waitCount++;
    SlowCommand command =
        new SlowCommand(
            nextId++,
            atMs / 1000,
            report.tookMicros(),
            report.commands().getLast(),
            report.clientAddress(),
            report.clientName(),
            waitedFor);
    latestFirst.addFirst(new Entry(command, atMs, true, false));
    shrink(maxEntries);
  }

  /**
   * Finds the entry for a reported command: the oldest one between its start and end, or else the
   * nearest, because the report's transit shifts both times.
   */
  Optional<Entry> findUnreported(byte[][] arguments, long startMs, long endMs, long maxMicros) {
    return latestFirst.stream()
        .limit(MAX_SEARCHED)
        .filter(entry -> entry.awaitsReport && entry.tookMicros() <= maxMicros)
        .filter(entry -> entry.atMs >= startMs - MAX_TRANSIT_MS)
        .filter(entry -> Arrays.deepEquals(entry.command.arguments(), arguments))
        .reduce((newer, older) ->
            newer.distanceMs(startMs, endMs) < older.distanceMs(startMs, endMs) ? newer : older);
  }

  /**
   * Drops the oldest entries beyond {@code maxEntries}. Waits displace only each other once they
   * fill half of the log.
   */
  void shrink(int maxEntries) {
    while (latestFirst.size() > maxEntries) {
      Iterator<Entry> oldestFirst = latestFirst.descendingIterator();
      Entry dropped = oldestFirst.next();
      while (waitCount > maxEntries / 2 && !dropped.isWait) {
        dropped = oldestFirst.next();
      }
      oldestFirst.remove();
      waitCount -= dropped.isWait ? 1 : 0;
    }
  }

  /** The entries, the latest first. */
  Iterator<SlowCommand> entries() {
    return latestFirst.stream().map(entry -> entry.command).iterator();
  }

  /** Id of the latest entry; 0 if there is none. */
  long lastId() {
    return latestFirst.isEmpty() ? 0 : latestFirst.getFirst().command.id();
  }

  /** Returns the duration of the latest entry; 0 if there is none. */
  long lastMicros() {
    return latestFirst.isEmpty() ? 0 : latestFirst.getFirst().tookMicros();
  }

  int size() {
    return latestFirst.size();
  }

  void clear(long nowMs) {
    latestFirst.clear();
    waitCount = 0;
    clearedAtMs = nowMs;
  }

  boolean wasClearedBetween(long fromMs, long toMs) {
    return fromMs < clearedAtMs && clearedAtMs <= toMs;
  }
}
