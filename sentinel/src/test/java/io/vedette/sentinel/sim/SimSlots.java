package io.vedette.sentinel.sim;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.ProcessRelease;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotMove.Phase;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Models slot migration for a shard copy. A master imports from the source's log, and deletes the
 * keys of slots that it does not own. Deletions are log entries too.
 */
final class SimSlots {
  private static final int SLOTS = 16_384;

  /** The maximum time to load a snapshot, during which its keys are missing. */
  private static final int LONGEST_LOAD_MS = 150;

  private final SimNode node;
  private final SimCopy copy;
  private Topology topology = Topology.none();
  private SlotMove arriving;
  private long promisedEpoch;

  /** The imported part of the source log, and the epoch of the source master. */
  private SimLog read = SimLog.EMPTY;

  private long readEpoch;
  private boolean follows;
  private boolean loads;

  /** Counts the started snapshots, so that superseded ones are ignored. */
  private int begun;

  private final List<SlotMove> cleaned = new ArrayList<>();

  /** The request that waits for a majority to confirm the imported log; null if there is none. */
  private CatchUp asked;

  private int askedAt;

  SimSlots(SimNode node, SimCopy copy) {
    this.node = node;
    this.copy = copy;
  }

  static int slotOf(long number) {
    return (int) (number % SLOTS);
  }

  /** Maps a write's number to one that belongs to a slot in this set. */
  static long numberIn(SlotSet slots, long number) {
    int wanted = (int) (number * 7919 % SLOTS);
    List<SlotRange> ranges = slots.ranges();
    int slot = ranges.getFirst().first();
    for (SlotRange range : ranges) {
      if (range.last() >= wanted) {
        slot = Math.max(range.first(), wanted);
        break;
      }
    }
    return number * SLOTS + slot;
  }

  /** Returns the data that remains after applying the log's deletions. */
  static List<Long> data(Cluster cluster, List<Long> log) {
    List<Long> data = new ArrayList<>();
    for (long entry : log) {
      if (entry >= 0) {
        data.add(entry);
      } else {
        SlotSet gone = cluster.deletions.get((int) (-entry - 1));
        data.removeIf(number -> gone.contains(slotOf(number)));
      }
    }
    return data;
  }

  void obey(Topology now) {
    topology = now;
    boolean isMaster = copy.role == CopyRole.MASTER;
    Optional<SlotMove> wanted =
        now.moves().stream()
            .filter(move -> isMaster && move.phase() == Phase.COPYING)
            .filter(move -> move.to().equals(copy.shardName))
            .findFirst();
    if (arriving != null
        && wanted.filter(move -> move.since().equals(arriving.since())).isEmpty()) {
      arriving = null;
      asked = null;
    }
    if (wanted.isPresent()) {
      if (arriving == null) {
        arriving = wanted.get();
        promisedEpoch = 0;
        startOver();
      }
      if (now.shard(arriving.from()).orElseThrow().epoch() >= promisedEpoch) {
        promisedEpoch = 0;
        asked = null;
      }
    }
  }

  private void startOver() {
    read = SimLog.EMPTY;
    readEpoch = 0;
    follows = false;
    loads = false;
    begun++;
    copy.append(List.of(deletionOf(arriving.slots())));
  }

  private long deletionOf(SlotSet slots) {
    node.cluster.deletions.add(slots);
    return -node.cluster.deletions.size();
  }

  /** Runs periodically to continue imports and deletions. */
  void work() {
    if (copy.role != CopyRole.MASTER) {
      return;
    }
    for (SlotMove move : topology.moves()) {
      boolean isDue = move.isHiddenAt(copy.shardName) && move.phase() != Phase.COPYING;
      if (isDue && copy.mayWrite() && !cleaned.contains(move)) {
        cleaned.add(move);
        copy.append(List.of(deletionOf(move.slots())));
      }
    }
    if (arriving != null) {
      Shard from = topology.shard(arriving.from()).orElseThrow();
      SimNode other = node.cluster.nodes.get(from.masterCopy().control());
      TopologyVersion move = arriving.since();
      node.world.send(
          node.control, other.control, () -> answer(other, from.name(), from.epoch(), move));
    }
  }

  private void answer(SimNode other, String shard, long epoch, TopologyVersion move) {
    SimCopy source = other.copies.get(shard);
    if (source != null && source.role == CopyRole.MASTER && source.dataEpoch() >= epoch) {
      SimLog log = source.log;
      long of = source.dataEpoch();
      node.world.send(other.control, node.control, () -> onLog(move, of, log));
    }
  }

  private void onLog(TopologyVersion move, long epoch, SimLog log) {
    if (arriving == null || !arriving.since().equals(move) || epoch < readEpoch || loads) {
      return;
    }
    if (readEpoch == 0) {
      loads = true;
      int which = begun;
      node.later(
          node.world.random.nextInt(LONGEST_LOAD_MS),
          () -> {
            if (loads && which == begun && arriving != null) {
              loads = false;
              take(epoch, log);
            }
          });
      return;
    }
    boolean continues = read.isPrefixOf(log);
    if (!continues || node.world.random.nextDouble() < node.cluster.forgetting) {
      if (promisedEpoch == 0) {
        startOver();
      }
      return;
    }
    take(epoch, log);
  }

  private void take(long epoch, SimLog log) {
    List<Long> news =
        log.subList(read.size(), log.size()).stream()
            .filter(entry -> entry >= 0 && arriving.slots().contains(slotOf(entry)))
            .toList();
    read = log;
    readEpoch = epoch;
    follows = true;
    if (!news.isEmpty()) {
      copy.append(news);
    }
  }

  void onCatchUp(CatchUp wanted) {
    if (arriving != null
        && follows
        && arriving.since().equals(wanted.move())
        && wanted.replicationId().equals(SimCopy.historyId(readEpoch))
        && read.size() >= wanted.offset()) {
      promisedEpoch = wanted.epoch();
      askedAt = wanted.equals(asked) ? askedAt : copy.log.size();
      asked = wanted;
      copy.confirm();
      node.cluster.onPromise.run();
    }
  }

  /** Called when a majority has this many log entries. */
  void confirmed(int entries) {
    if (asked != null && entries >= askedAt) {
      node.toSentinel(
          asked.from(),
          new CaughtUp(
              node.control,
              copy.shardName,
              node.name,
              node.incarnation,
              asked.move(),
              asked.replicationId(),
              read.size()));
      asked = null;
    }
  }

  List<SlotMoveProgress> progress() {
    List<SlotMoveProgress> all = new ArrayList<>();
    if (topology.awaitsKeyCheck() && node.release.equals(ProcessRelease.OWN)) {
      all.add(
          new SlotMoveProgress(
              topology.moves().getFirst().since(), SlotMoveProgress.Stage.COPYING, 0, 0, -1, ""));
    }
    if (arriving != null) {
      SlotMoveProgress.Stage stage =
          follows ? SlotMoveProgress.Stage.FOLLOWING : SlotMoveProgress.Stage.COPYING;
      all.add(new SlotMoveProgress(arriving.since(), stage, 0, 0, read.size(), ""));
    }
    for (SlotMove move : cleaned) {
      all.add(new SlotMoveProgress(move.since(), SlotMoveProgress.Stage.CLEAN, 0, 0, 0, ""));
    }
    return all;
  }
}
