package io.vedette.node.subsystem.diagnostics;

import io.vedette.control.message.Incident;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.client.NullSocket;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.protocol.slot.Slots;
import io.vedette.store.client.SlowReport;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reports a copy's stalls and flushes for the sentinels' history. Confined to the shard's thread.
 */
final class IncidentRecorder {
  /** After a stall, the proxies' reports of its client and of the waits arrive within this time. */
  static final int COLLECT_MS = 2_000;

  /** Of flushes in a loop, the first one matters, because it has deleted the data. */
  static final int FLUSH_INTERVAL_MS = 10_000;

  private static final int MAX_REMEMBERED_WAITS = 1_024;

  private static final class Stall {
    String command;
    String client;
    long startMs;
    long tookMs;
    long dueMs;
    boolean awaitsClient;
    int waitCount;

    /** The slow log has no entry for a transaction as a whole. */
    boolean isCausedBy(SlowReport report, long executedMicros) {
      return command.equals("EXEC")
          ? report.commands().size() > 1 && report.tookMicros() / 1000 >= tookMs
          : executedMicros / 1000 >= tookMs;
    }
  }

  private final Consumer<Incident> listener;

  private final ShardCopyContext copy;
  private final String shard;
  private final ArrayDeque<Stall> stalls = new ArrayDeque<>(0);

  /** The ends of recent long waits. Those that get BUSY end before the script that causes them. */
  private final ArrayDeque<Long> waitEndsMs = new ArrayDeque<>(0);

  private final Map<String, Long> flushedAtMs = new HashMap<>();

  /** The client that a proxy has named for the next flush, until {@link #announcedUntilMs}. */
  private String announcedClient;

  private long announcedUntilMs = Long.MIN_VALUE;
  private long lastFlushMs = Long.MIN_VALUE;

  IncidentRecorder(ShardCopyContext copy, String shard, Consumer<Incident> listener) {
    this.copy = copy;
    this.shard = shard;
    this.listener = listener;
  }

  /** A script counts as a whole, and a replica does not repeat its master's report. */
  void onStall(CommandSpec spec, Session by, long tookMicros) {
    if (by.client() != by || by.kind() == ClientKind.MASTER) {
      return;
    }
    Stall stall = new Stall();
    stall.command = spec.name().replace('|', ' ').toUpperCase(Locale.ROOT);
    stall.client = describe(by);
    stall.tookMs = tookMicros / 1000;
    stall.startMs = copy.clock().wallMs() - stall.tookMs;
    stall.dueMs = copy.clock().monotonicMs() + COLLECT_MS;
    stall.awaitsClient = !isDirect(by);
    stall.waitCount = (int) waitEndsMs.stream().filter(endMs -> endMs > stall.startMs).count();
    // EXEC replaces the stalls of its commands.
    stalls.removeIf(inner -> inner.startMs + inner.tookMs / 2 > stall.startMs);
    stalls.add(stall);
  }

  /**
   * Takes a stall's client from a proxy's report, or counts the reported command as delayed.
   *
   * @param executedMicros the part of the duration that the slow log has as execution time
   */
  void onReport(SlowReport report, long startMs, long endMs, long executedMicros) {
    if (executedMicros == 0 && report.tookMicros() >= SlowReport.STALL_MICROS) {
      waitEndsMs.add(endMs);
      if (waitEndsMs.size() > MAX_REMEMBERED_WAITS) {
        waitEndsMs.remove();
      }
    }
    for (Stall stall : stalls) {
      if (startMs >= stall.startMs + stall.tookMs || endMs <= stall.startMs) {
        continue;
      }
      if (stall.awaitsClient && stall.isCausedBy(report, executedMicros)) {
        stall.awaitsClient = false;
        stall.client = describe(report.clientAddress(), report.clientName(), report.user());
      } else {
        stall.waitCount++;
      }
    }
  }

  /** Notes the client of the next flush. A participant can get the report after that flush. */
  void onFlushAnnounced(SlowReport report, long ageMs) {
    long sentMs = copy.clock().monotonicMs() - ageMs;
    if (sentMs >= lastFlushMs) {
      String client = describe(report.clientAddress(), report.clientName(), report.user());
      // Either client's flush can run first. A queue would not help, as a retry announces again.
      boolean isAmbiguous = sentMs < announcedUntilMs && !client.equals(announcedClient);
      announcedClient = isAmbiguous ? Incident.UNKNOWN_CLIENT : client;
      announcedUntilMs = sentMs + FLUSH_INTERVAL_MS;
    }
  }

  void tick() {
    while (!stalls.isEmpty() && copy.clock().monotonicMs() >= stalls.getFirst().dueMs) {
      Stall stall = stalls.remove();
      String waits =
          switch (stall.waitCount) {
            case 0 -> "no proxy reported a waiting command";
            case 1 -> "at least 1 command waited";
            default -> "at least " + stall.waitCount + " commands waited";
          };
      String description = Incident.describeStall(stall.tookMs, stall.command);
      listener.accept(new Incident(stall.startMs, shard, description, stall.client + "; " + waits));
    }
  }

  /**
   * Reports a client's flush. Ignores the copy's own flushes, such as the cleanup of a removed
   * shard, a transaction's trial run, replayed writes, and a shard without slots.
   */
  void onFlushed(Execution x) {
    if (copy.server().running() == null
        || x.keyspace() != copy.keyspace()
        || copy.state().isReplica()
        || copy.state().isLoading()
        || IntStream.range(0, Slots.COUNT).noneMatch(copy.state()::owns)) {
      return;
    }
    String description =
        x.spec().name().equals("flushall") ? "FLUSHALL" : "FLUSHDB of database " + x.session().db();
    long nowMs = copy.clock().monotonicMs();
    flushedAtMs.values().removeIf(atMs -> nowMs - atMs >= FLUSH_INTERVAL_MS);
    Session by = x.session().client();
    String client = describe(by);
    // A proxy cannot foresee a script's flush, so an announcement would be another client's.
    if (!isDirect(by) && !x.isScripted()) {
      client = nowMs < announcedUntilMs ? announcedClient : client;
      announcedUntilMs = Long.MIN_VALUE;
      lastFlushMs = nowMs;
    }
    if (flushedAtMs.putIfAbsent(description, nowMs) == null) {
      listener.accept(new Incident(copy.clock().wallMs(), shard, description, client));
    }
  }

  /** The session of a cross-shard transaction has no connection. */
  private static boolean isDirect(Session by) {
    return by.proxy() == null && !by.replies().wraps(NullSocket.INSTANCE);
  }

  private static String describe(Session by) {
    String user = by.account() == null ? "" : by.account().user().name();
    return isDirect(by) ? describe(by.remoteAddress(), by.name(), user) : Incident.UNKNOWN_CLIENT;
  }

  private static String describe(String address, String name, String user) {
    return "sent by "
        + address
        + (name.isEmpty() ? "" : " (" + EscapedText.shortened(name) + ")")
        + (user.isEmpty() ? "" : " as user " + EscapedText.shortened(user));
  }
}
