package io.vedette.backup.cut;

import io.vedette.client.Address;
import io.vedette.client.Connections;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.runtime.retry.Backoff;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Takes cuts of a cluster over one connection to each master, which it keeps between cuts. Not
 * thread-safe.
 */
public final class CutClient implements Closeable {
  /** Starts snapshots while the masters are paused. */
  public interface Snapshots {
    /** Connects to the masters, before any of them is paused. */
    void connect(Map<String, Address> masters) throws IOException;

    /** Returns when every snapshot has begun. */
    void begin(Cut cut) throws IOException;
  }

  /** Thrown when the user lacks the permission for a cut. */
  public static final class UnsupportedException extends IOException {
    private static final long serialVersionUID = 1L;

    UnsupportedException(String reason) {
      super(reason);
    }
  }

  private static final int TIMEOUT_MS = 2_000;
  private static final long MIN_LIMIT_MS = 40;
  private static final long MAX_LIMIT_MS = 640;

  /** The time limit doubles after this many timeouts, as on a slow network or disk. */
  private static final int MAX_TIMEOUTS = 4;

  /**
   * The wait after a cut, as a multiple of its duration. Repeated cuts thus delay writes for at
   * most a twentieth of the time, and failing ones for a fifth.
   */
  private static final int COOLDOWN_FACTOR = 20;

  private static final int FAILURE_COOLDOWN_FACTOR = 5;

  /** Well below the distance at which two cuts of an archive form a gap. */
  private static final long MAX_COOLDOWN_MS = 5_000;

  private static final long CONFIRM_TIMEOUT_NS = 10_000_000_000L;
  private static final Backoff CONFIRM_BACKOFF = new Backoff(1, 100);

  private final SourceCluster cluster;
  private final Map<Address, RespClient> connections = new HashMap<>();
  private Map<String, Address> masters = Map.of();
  private Map<ShardPosition, Address> reported = Map.of();
  private long limitMs = MIN_LIMIT_MS;
  private int timeouts;
  private long cooldownMs;
  private Set<String> undrained = Set.of();

  /**
   * Whether a master failed in the last attempt, so that the masters must be looked up again. The
   * cut may still have succeeded, if that master's shard was removed.
   */
  private boolean isStale;

  public CutClient(SourceCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Makes one attempt.
   *
   * @throws IOException with the reason if it fails, as during a failover; the caller may retry
   */
  public Cut take() throws IOException {
    return take(null);
  }

  /** Makes one attempt, and starts a snapshot of each shard at the cut. */
  public Cut take(Snapshots snapshots) throws IOException {
    reported = Map.of();
    cooldownMs = 0;
    if (isStale) {
      close();
    }
    if (masters.isEmpty()) {
      masters = cluster.masters();
    }
    CutAttempt attempt = new CutAttempt(masters.keySet(), limitMs, snapshots != null, undrained);
    try {
      run(attempt, snapshots);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    reported =
        attempt.positions().stream()
            .collect(Collectors.toUnmodifiableMap(at -> at, at -> masters.get(at.shard())));
    undrained = attempt.partialTransactions();
    isStale = !attempt.failure().isEmpty();
    if (attempt.state() == CutAttempt.State.DONE) {
      timeouts = 0;
      return attempt.cut();
    }
    if (attempt.hasTimedOut() && ++timeouts % MAX_TIMEOUTS == 0) {
      limitMs = Math.min(2 * limitMs, MAX_LIMIT_MS);
    }
    // Masters resume when their connection closes.
    close();
    throw new IOException(attempt.failure());
  }

  /**
   * Returns how long a caller that takes cuts repeatedly should wait after the last attempt. All
   * masters delay writes until the slowest has answered, so slow cuts must be rare.
   */
  public long cooldownMs() {
    return cooldownMs;
  }

  /** Waits until a majority of each shard has the cut that was just taken. Writes do not wait. */
  public void awaitConfirmation(Cut cut) throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    List<ShardPosition> waiting = cut.shards();
    for (int polls = 1; ; polls++) {
      List<String> shards = waiting.stream().map(ShardPosition::shard).toList();
      Map<String, Reply> states = exchange(shards, CutAttempt.STATE_COMMAND);
      List<ShardPosition> unconfirmed = new ArrayList<>();
      for (ShardPosition position : waiting) {
        if (!position.isConfirmedBy(states.get(position.shard()))) {
          unconfirmed.add(position);
        }
      }
      waiting = unconfirmed;
      if (waiting.isEmpty()) {
        return;
      }
      if (System.nanoTime() - startNs > CONFIRM_TIMEOUT_NS) {
        throw new IOException(waiting.getFirst().shard() + " lacks a majority of its copies");
      }
      Thread.sleep(CONFIRM_BACKOFF.delayMs(polls));
    }
  }

  /** Returns the master of a shard in the cut that was just taken. */
  public Address masterOf(String shard) {
    return masters.get(shard);
  }

  /** Returns the position of each master that answered the last attempt, even if it failed. */
  public Map<ShardPosition, Address> reportedMasters() {
    return reported;
  }

  private void run(CutAttempt attempt, Snapshots snapshots) throws IOException {
    long startNs = 0;
    while (!attempt.isFinished()) {
      if (attempt.state() == CutAttempt.State.BLOCKING) {
        if (snapshots != null) {
          Map<String, Address> participants = new HashMap<>(masters);
          participants.keySet().retainAll(attempt.shards());
          snapshots.connect(participants);
        }
        startNs = System.nanoTime();
      } else if (attempt.state() == CutAttempt.State.RESUMING && snapshots != null) {
        snapshots.begin(attempt.cut());
      }
      attempt.onReplies(exchange(attempt.shards(), attempt.command()), System.currentTimeMillis());
    }
    long tookMs = startNs == 0 ? 0 : (System.nanoTime() - startNs) / 1_000_000;
    int factor =
        attempt.state() == CutAttempt.State.DONE ? COOLDOWN_FACTOR : FAILURE_COOLDOWN_FACTOR;
    cooldownMs = Math.min(factor * Math.min(tookMs, limitMs), MAX_COOLDOWN_MS);
    if (attempt.state() == CutAttempt.State.DONE && tookMs < limitMs / 4) {
      limitMs = Math.max(limitMs / 2, MIN_LIMIT_MS);
    }
  }

  /** Sends to all masters before it reads, so that a round takes one round trip. */
  private Map<String, Reply> exchange(List<String> shards, List<String> command)
      throws UnsupportedException {
    Map<String, Reply> replies = new HashMap<>();
    for (String shard : shards) {
      try {
        RespClient client = connection(masters.get(shard));
        client.send(command.toArray(String[]::new));
        client.flush();
      } catch (IOException e) {
        replies.put(shard, failure(shard, e));
      }
    }
    for (String shard : shards) {
      try {
        if (!replies.containsKey(shard)) {
          replies.put(shard, connections.get(masters.get(shard)).read());
        }
      } catch (IOException e) {
        replies.put(shard, failure(shard, e));
      }
      if (replies.get(shard).is(ErrorCode.NOPERM)) {
        throw new UnsupportedException(replies.get(shard).text());
      }
    }
    return replies;
  }

  private RespClient connection(Address master) throws IOException {
    RespClient client = connections.get(master);
    if (client == null) {
      client = RespClient.connect(master, TIMEOUT_MS, cluster.access());
      connections.put(master, client);
    }
    return client;
  }

  private Reply failure(String shard, IOException cause) {
    Connections.closeQuietly(connections.remove(masters.get(shard)));
    return new Reply.Failure(masters.get(shard) + ": " + cause.getMessage());
  }

  /** Closes the connections. The next attempt asks for the masters again. */
  @Override
  public void close() {
    connections.values().forEach(Connections::closeQuietly);
    connections.clear();
    masters = Map.of();
  }
}
