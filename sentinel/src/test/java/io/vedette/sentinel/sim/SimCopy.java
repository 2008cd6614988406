package io.vedette.sentinel.sim;

import io.vedette.control.lease.Lease;
import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.InSyncReport;
import io.vedette.control.message.ReplicaReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.SlotBand;
import io.vedette.control.message.SlotBands;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.Voters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A model shard copy. Its data is a log of written numbers, and its offset is the log's length.
 * Replicas pull, and each pull acknowledges their offset. A replica whose log is a prefix of the
 * master's gets the rest in chunks, as in a partial resync.
 */
public final class SimCopy {
  static final int PULL_MS = 25;
  private static final int PIECE = 5;
  private static final int STALLED_MS = 2_000;

  /** A master considers a replica disconnected after this much silence. */
  private static final int LINK_MS = 2_000;

  private static final long GONE = Long.MIN_VALUE / 2;

  private final SimNode node;
  final String shardName;
  final Lease lease;
  private final Map<String, Integer> acked = new HashMap<>();

  /** At a master: the connection of each replica. */
  private final Map<String, Long> links = new HashMap<>();

  /** At a master: when each replica was last heard. */
  private final Map<String, Long> heardMs = new HashMap<>();

  private Shard shard;
  private List<CopyLocation> replicas;
  CopyRole role = CopyRole.NONE;
  long promised;
  private long streamFloor;
  private long dataEpoch;
  boolean intact;
  private long syncedEpoch;

  /** What the copy reports as {@link CopyCondition#soloOffset}. */
  long soloOffset;

  /** The size of a write that is on its way to the replicas. It counts only in reports. */
  long largeWriteBytes;

  /** At a master: how long the log was when the current change of the voters began. */
  private int changeBegan;

  private boolean linkUp;

  /** At a replica: the current replication link. Messages of earlier links are ignored. */
  private long link;

  private int confirmed;
  private boolean isSyncing;
  private boolean isWriteStalled;
  private long syncStartedMs;

  /** At a master: how long the log was when its epoch began. */
  private int since;

  /** At a master: the data that it had when its epoch began. */
  private Set<Long> inherited = Set.of();

  /** At a replica: how long the master's log was when the link came up. */
  private int reached;

  SimLog log = SimLog.EMPTY;
  final SimSlots slots;

  /** The state that survives a restart if the cluster has disks. */
  record Files(long dataEpoch, SimLog log) {
    static final Files NONE = new Files(0, SimLog.EMPTY);
  }

  /** A master's whole log. */
  private record Feed(long link, long epoch, int since, SimLog log) {}

  SimCopy(SimNode node, String shardName, Files files) {
    this.node = node;
    this.shardName = shardName;
    this.lease = new Lease(node.cluster.contacts.size());
    this.dataEpoch = files.dataEpoch();
    this.promised = files.dataEpoch();
    this.log = files.log();
    this.slots = new SimSlots(node, this);
  }

  /** Returns the replication id of an epoch's master. */
  static String historyId(long epoch) {
    return padId(Long.toString(epoch));
  }

  private static String padId(String digits) {
    return "0".repeat(40 - digits.length()) + digits;
  }

  /** Persists the whole log. */
  void sync() {
    Files files = new Files(dataEpoch, log);
    if (node.syncMs == 0 && !isSyncing) {
      onSynced(files);
    } else if (!isSyncing) {
      isSyncing = true;
      syncStartedMs = node.clockMs();
      node.later(node.syncMs, () -> onSynced(files));
    }
  }

  private void onSynced(Files files) {
    isSyncing = false;
    node.disk.put(shardName, files);
    if (role == CopyRole.MASTER) {
      confirm();
    }
  }

  /** Returns the durable log length in the current history; the full length without disks. */
  private int held() {
    if (!node.cluster.hasDisks) {
      return log.size();
    }
    Files files = node.disk.getOrDefault(shardName, Files.NONE);
    return files.dataEpoch() == dataEpoch ? files.log().size() : 0;
  }

  @Override
  public String toString() {
    return shardName
        + " "
        + role
        + " promised "
        + promised
        + " intact "
        + intact
        + " writable "
        + mayWrite()
        + " "
        + progress();
  }

  long dataEpoch() {
    return dataEpoch;
  }

  void obey(Shard news, Topology topology) {
    lease.follow(topology.sentinels());
    obey(news);
    slots.obey(topology);
  }

  private void obey(Shard news) {
    if (shard == null || !shard.voters().equals(news.voters()) || shard.epoch() != news.epoch()) {
      changeBegan = log.size();
    }
    shard = news;
    replicas = news.replicas();
    acked.keySet().removeIf(replica -> news.copy(replica).isEmpty());
    if (news.epoch() < promised) {
      return;
    }
    promised = news.epoch();
    streamFloor = news.epoch();
    if (news.isMaster(node.name, node.incarnation)) {
      if (role == CopyRole.MASTER && dataEpoch == news.epoch()) {
        return;
      }
      role = CopyRole.MASTER;
      dataEpoch = news.epoch();
      since = log.size();
      inherited = new HashSet<>(SimSlots.data(node.cluster, log));
      intact = true;
      syncedEpoch = news.epoch();
      linkUp = true;
      acked.clear();
      confirmed = 0;
      lease.appoint(news.epoch());
    } else {
      lease.revoke();
      cutLink();
      role = news.master().equals(node.name) ? CopyRole.NONE : CopyRole.REPLICA;
      pull();
    }
  }

  private void cutLink() {
    linkUp = false;
    link = ++node.links;
  }

  boolean mayWrite() {
    if (role != CopyRole.MASTER || promised != shard.epoch()) {
      return false;
    }
    if (!lease.isHeld(node.leaseMs())) {
      node.responder(shardName).renew(lease, node.leaseMs());
    }
    return lease.isHeld(node.leaseMs());
  }

  void onCheck(HealthCheck check) {
    lease.onGrant(
        check.from(), check.epoch(), check.leaseEchoMs(), check.leaseMs(), node.leaseMs());
    node.toSentinel(check.from(), publish(check.seq()));
  }

  HealthReport publish(long seq) {
    HealthReport report =
        new HealthReport(
            node.control,
            shardName,
            node.name,
            node.incarnation,
            padId(Long.toHexString(node.incarnation)),
            seq,
            node.leaseMs(),
            role,
            promised,
            node.known.version(),
            progress(),
            linkUp,
            0,
            Optional.of(shard.masterCopy().endpoint()),
            100,
            mayWrite(),
            replicas(),
            new HealthReport.More(
                    node.announced,
                    role == CopyRole.MASTER ? slots.progress() : List.of(),
                    weight(seq))
                .with(condition()));
    return report.withRevision(node.responder(shardName).publish(report));
  }

  /** Reports a stalled write, which the node's idle copies do not notice. */
  void setWriteStalled(boolean isStalled) {
    isWriteStalled = isStalled;
    publish(0);
  }

  private CopyCondition condition() {
    Retention inMemory = node.cluster.isCache ? Retention.CACHE : Retention.MEMORY;
    Voters voters = shard.voters();
    return new CopyCondition(
        node.cluster.hasDisks ? Retention.DISK : inMemory,
        isWriteStalled || isSyncing && node.clockMs() - syncStartedMs >= STALLED_MS
            ? DiskHealth.STALLED
            : node.diskHealth,
        false,
        false,
        role == CopyRole.MASTER && voters.isChanging() && isOnMajority(voters.next(), changeBegan),
        followers(),
        soloOffset,
        log.size(),
        InSyncReport.NONE,
        ConfirmPolicy.MAJORITY,
        CopyActivity.IDLE,
        "",
        false);
  }

  private boolean isOnMajority(Set<String> voters, int length) {
    int count = 0;
    for (String voter : voters) {
      if ((voter.equals(node.name) ? held() : acked.getOrDefault(voter, -1)) >= length) {
        count++;
      }
    }
    return count > voters.size() / 2;
  }

  /** Returns the copy's size and load for every fifth health check. */
  private Optional<CopyWeight> weight(long seq) {
    if (node.cluster.slotBytes == null || seq % 5 != 1) {
      return Optional.empty();
    }
    List<SlotBand> bands =
        SlotBands.of(shard.slots(), node.cluster.slotBytes, node.cluster.slotCommands);
    long usedBytes = bands.stream().mapToLong(SlotBand::bytes).sum();
    return Optional.of(new CopyWeight(usedBytes, 0, role == CopyRole.MASTER ? bands : List.of()));
  }

  private List<ReplicaReport> replicas() {
    return mapConnectedReplicas(replica -> new ReplicaReport(replica.endpoint(), 0, true));
  }

  private List<String> followers() {
    return mapConnectedReplicas(CopyLocation::node);
  }

  private <T> List<T> mapConnectedReplicas(Function<CopyLocation, T> mapper) {
    List<T> mapped = new ArrayList<>();
    for (CopyLocation replica : replicas) {
      if (node.world.nowMs() - heardMs.getOrDefault(replica.node(), GONE) < LINK_MS) {
        mapped.add(mapper.apply(replica));
      }
    }
    return mapped;
  }

  private ReplicationProgress progress() {
    return new ReplicationProgress(
        historyId(dataEpoch),
        dataEpoch,
        log.size() + largeWriteBytes,
        node.cluster.hasDisks ? held() : 0,
        intact,
        syncedEpoch);
  }

  void onFence(Fence fence) {
    if (fence.epoch() > promised) {
      promised = fence.epoch();
      if (!fence.handover()) {
        lease.revoke();
        streamFloor = fence.epoch();
        cutLink();
      }
    }
    node.toSentinel(
        fence.from(),
        new FenceAck(
            node.control,
            shardName,
            node.name,
            node.incarnation,
            promised,
            fence.epoch(),
            role,
            progress(),
            100));
  }

  /**
   * Executes a client's write. The checker counts it as acknowledged once a majority of the copies
   * has it.
   */
  void write(long number) {
    if (mayWrite() && !shard.slots().isEmpty()) {
      long own = SimSlots.numberIn(shard.slots(), number);
      node.cluster.invariants.onExecuted(shardName, own);
      append(List.of(own));
    }
  }

  Shard shard() {
    return shard;
  }

  void append(List<Long> entries) {
    log = log.plus(entries);
    for (CopyLocation replica : replicas) {
      feed(node.cluster.nodes.get(replica.control()));
    }
    confirm();
  }

  void pull() {
    if (role == CopyRole.REPLICA) {
      SimNode master = node.cluster.nodes.get(shard.masterCopy().control());
      long epoch = dataEpoch;
      int offset = log.size();
      int held = held();
      long on = link;
      node.world.send(
          node.control,
          master.control,
          () -> {
            SimCopy copy = master.copies.get(shardName);
            if (copy != null) {
              copy.onPull(node, on, epoch, offset, held);
            }
          });
    }
  }

  private void onPull(SimNode replica, long on, long epoch, int offset, int held) {
    if (role != CopyRole.MASTER) {
      return;
    }
    links.merge(replica.name, on, Math::max);
    heardMs.put(replica.name, node.world.nowMs());
    if (epoch == dataEpoch) {
      acked.merge(replica.name, held, Math::max);
      confirm();
    }
    if (epoch != dataEpoch || offset < log.size()) {
      feed(replica);
    }
  }

  private void feed(SimNode replica) {
    Feed feed = new Feed(links.getOrDefault(replica.name, 0L), dataEpoch, since, log);
    node.world.send(
        node.control,
        replica.control,
        () -> {
          SimCopy copy = replica.copies.get(shardName);
          if (copy != null) {
            copy.onFeed(feed);
          }
        });
  }

  private void onFeed(Feed feed) {
    boolean wanted =
        role == CopyRole.REPLICA
            && feed.link == link
            && feed.epoch >= streamFloor
            && shard.epoch() == feed.epoch;
    boolean continues = wanted && log.isPrefixOf(feed.log);
    if (!wanted || (!continues && (linkUp || feed.epoch == dataEpoch))) {
      return;
    }
    if (!linkUp) {
      linkUp = true;
      reached = feed.log.size();
    }
    int before = log.size();
    int end = feed.log.size();
    log = feed.log.prefix(continues ? Math.min(end, before + PIECE) : end);
    if (log.size() >= feed.since) {
      dataEpoch = feed.epoch;
    }
    if (log.size() >= reached) {
      intact = true;
      syncedEpoch = dataEpoch;
    }
    if (log.size() != before) {
      pull();
    }
  }

  /** Returns those of the given writes that are not in the log. */
  Set<Long> missing(Set<Long> writes) {
    Set<Long> missing = new HashSet<>(writes);
    log.forEach(missing::remove);
    return missing;
  }

  void confirm() {
    Voters voters = shard.voters();
    while (confirmed < log.size()) {
      int next = confirmed + 1;
      if (!isOnMajority(voters.nodes(), next)
          || voters.isChanging() && !isOnMajority(voters.next(), next)
          || !mayWrite()) {
        return;
      }
      long entry = log.get(confirmed);
      // An abandoned slot import leaves deleted entries, which the source may never have confirmed.
      boolean exists = next > since || inherited.contains(entry);
      if (entry >= 0 && exists && shard.slots().contains(SimSlots.slotOf(entry))) {
        node.cluster.invariants.onAcknowledged(shardName, entry);
      }
      confirmed = next;
      slots.confirmed(confirmed);
    }
    slots.confirmed(confirmed);
  }
}
