package io.vedette.backup.cut;

import io.vedette.client.Reply;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.state.ProtocolState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * State machine for one attempt to find a consistent cut. In each state, the caller sends {@link
 * #command} to all {@link #shards} and passes their replies to {@link #onReplies}.
 *
 * <pre>
 * PROBING --all slots have a master--> BLOCKING --> DRAINING
 * DRAINING --every decided transaction is applied--> PAUSING --> RESUMING --> DONE
 * any --refusal, timeout, other slots--> FAILED
 * </pre>
 *
 * <p>No master is resumed before all have paused, so the positions belong to one instant without
 * synchronized clocks. A master resumes by itself after the time limit, and then fails the attempt.
 */
public final class CutAttempt {
  /** What the next round of commands does. */
  public enum State implements ProtocolState<State> {
    /** Finds an unavailable shard before any client has to wait for it. */
    PROBING,
    /** Keeps coordinators from committing more transactions. Other writes continue. */
    BLOCKING,
    DRAINING,
    PAUSING,
    /** All masters are paused: this is the instant of the cut, and snapshots start now. */
    RESUMING,
    DONE,
    FAILED;

    @Override
    public boolean canTransitionTo(State next) {
      return next == FAILED
          || switch (this) {
            case PROBING -> next == BLOCKING;
            case BLOCKING -> next == DRAINING;
            case DRAINING -> next == DRAINING || next == PAUSING;
            case PAUSING -> next == RESUMING;
            case RESUMING -> next == DONE;
            case DONE, FAILED -> false;
          };
    }
  }

  /** The command that asks a master for its position, without delaying any write. */
  public static final List<String> STATE_COMMAND = List.of("VEDETTE", "CUT", "STATE");

  /** The error prefix of a master whose time limit has passed. */
  private static final String TIMEOUT = "TIMEOUT";

  private final long limitMs;
  private final boolean needsSnapshots;
  private final Set<String> shards;
  private List<ShardPosition> positions = List.of();
  private Set<String> partial;
  private State state = State.PROBING;
  private String failure = "";
  private boolean hasTimedOut;
  private long timeMs;

  /**
   * Starts an attempt.
   *
   * @param limitMs the longest that a master delays writes
   * @param undrained the {@link #partialTransactions} of the previous attempt
   */
  public CutAttempt(
      Collection<String> shards, long limitMs, boolean needsSnapshots, Set<String> undrained) {
    this.partial = new TreeSet<>(undrained);
    this.shards = new TreeSet<>(shards);
    this.limitMs = limitMs;
    this.needsSnapshots = needsSnapshots;
  }

  public State state() {
    return state;
  }

  public boolean isFinished() {
    return state == State.DONE || state == State.FAILED;
  }

  /** Returns the shards that take part. Those without slots leave after the first round. */
  public List<String> shards() {
    return List.copyOf(shards);
  }

  /** Returns the next command. After a failure, it resumes the masters that are still paused. */
  public List<String> command() {
    return switch (state) {
      case PROBING, DRAINING -> STATE_COMMAND;
      case BLOCKING -> List.of("VEDETTE", "CUT", "BEGIN", Long.toString(limitMs));
      case PAUSING -> List.of("VEDETTE", "CUT", "PAUSE");
      case RESUMING, DONE, FAILED -> List.of("VEDETTE", "CUT", "END");
    };
  }

  /**
   * Completes a round.
   *
   * @param replies by shard; a connection error is a {@link Reply.Failure}
   * @param nowMs the Unix time
   */
  public void onReplies(Map<String, Reply> replies, long nowMs) {
    Map<String, Map<String, Reply>> reports = new TreeMap<>();
    for (String shard : shards) {
      if (replies.get(shard) instanceof Reply.Failure error) {
        failure = shard + ": " + error.message();
        hasTimedOut |= error.code().equals(TIMEOUT);
      } else {
        reports.put(shard, replies.get(shard).fields());
      }
    }
    if (state == State.PROBING) {
      onProbed(reports);
    } else if (reports.size() < shards.size()) {
      transitionTo(State.FAILED);
    } else {
      transitionTo(
          switch (state) {
            case BLOCKING -> State.DRAINING;
            case DRAINING -> {
              partial = partialIn(reports);
              yield partial.isEmpty() ? State.PAUSING : State.DRAINING;
            }
            case PAUSING -> onPaused(reports, nowMs);
            case RESUMING -> State.DONE;
            case PROBING, DONE, FAILED -> throw new IllegalStateException(state.name());
          });
    }
  }

  private void onProbed(Map<String, Map<String, Reply>> reports) {
    reports.values().removeIf(report -> slotsOf(report).isEmpty());
    shards.retainAll(reports.keySet());
    positions = positionsIn(reports);
    transitionTo(State.BLOCKING);
    if (!ownAllSlots(reports)) {
      fail(failure.isEmpty() ? "slots are moving" : failure);
    }
    // Blocking commits again would not help, as when a coordinator has lost its replicas.
    partial.retainAll(partialIn(reports));
    if (!partial.isEmpty()) {
      fail(
          "transaction " + partial.iterator().next() + " waits for a majority of a shard's copies");
    }
    reports.forEach((shard, report) -> {
      if (needsSnapshots && report.get("snapshot-in-progress").text().equals("1")) {
        fail(shard + " is writing another snapshot");
      }
    });
  }

  private State onPaused(Map<String, Map<String, Reply>> reports, long nowMs) {
    if (!ownAllSlots(reports) || !partialIn(reports).isEmpty()) {
      failure = "the cluster changed during the cut";
      return State.FAILED;
    }
    timeMs = nowMs;
    positions = positionsIn(reports);
    return State.RESUMING;
  }

  private static List<ShardPosition> positionsIn(Map<String, Map<String, Reply>> reports) {
    List<ShardPosition> reported = new ArrayList<>();
    reports.forEach((shard, report) ->
        reported.add(
            new ShardPosition(
                shard,
                slotsOf(report),
                report.get("hides-other-slots").text().equals("1"),
                report.get("importing").text().equals("1"),
                report.get("restoring").text().equals("1"),
                report.get("replication-id").text(),
                Long.parseLong(report.get("offset").text()),
                placementOf(report))));
    return List.copyOf(reported);
  }

  private static SlotSet slotsOf(Map<String, Reply> report) {
    String ranges = report.get("slots").text();
    return ranges.isEmpty() ? SlotSet.NONE : SlotSet.parse(ranges);
  }

  private static KeyPlacement placementOf(Map<String, Reply> report) {
    Reply rules = report.get("placement");
    return rules == null ? KeyPlacement.DEFAULT : KeyPlacement.parse(rules.text());
  }

  /** Whether each key has one owner. Slots under different placements do not add up. */
  private static boolean ownAllSlots(Map<String, Map<String, Reply>> reports) {
    return SlotSet.isPartition(reports.values().stream().map(CutAttempt::slotsOf).toList())
        && reports.values().stream().map(CutAttempt::placementOf).distinct().count() == 1;
  }

  /**
   * Returns the transactions that are committed but still hold a lock. A participant releases its
   * lock in the same stream entry in which it applies the writes.
   */
  private static Set<String> partialIn(Map<String, Map<String, Reply>> reports) {
    Set<String> committed = ids(reports, "commits");
    committed.retainAll(ids(reports, "locks"));
    return committed;
  }

  private static Set<String> ids(Map<String, Map<String, Reply>> reports, String field) {
    return reports.values().stream()
        .flatMap(report -> report.get(field).items().stream())
        .map(Reply::text)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Ends the attempt without a cut. */
  public void fail(String reason) {
    failure = reason;
    transitionTo(State.FAILED);
  }

  public String failure() {
    return failure;
  }

  /** Returns the IDs of the committed transactions that a participant had not yet applied. */
  public Set<String> partialTransactions() {
    return partial;
  }

  /** Whether a longer time limit might have helped. */
  public boolean hasTimedOut() {
    return hasTimedOut;
  }

  /** Returns the positions that masters have reported. After a failure, they are not a cut. */
  public List<ShardPosition> positions() {
    return positions;
  }

  /** Returns the cut. It is known from RESUMING on, but valid only in DONE. */
  public Cut cut() {
    return new Cut(timeMs, positions);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
