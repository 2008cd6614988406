package io.vedette.tests.simulation.site;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.OwnerFile;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.SimArchiveWriter;
import io.vedette.backup.cut.CutAttempt;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.SimNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Archives a simulated primary with real cuts, and remembers the data in each of them. */
final class SimArchiver {
  private static final long LIMIT_MS = 200;
  private static final int MAX_CONFIRM_POLLS = 40;
  private static final int CONFIRM_POLL_MS = 30;

  private final SimSite site;
  private final SimCalls calls;
  private final SimArchiveWriter writer;
  private long archivedUntilMs;

  SimArchiver(SimSite site, long term) throws IOException {
    this.site = site;
    this.calls = new SimCalls(site.operator());
    if (SiteRecords.read(site.storage()).primary().term() > term) {
      throw new IOException("another site was promoted");
    }
    if (!site.storage().list().contains(BackupInventory.OWNER)) {
      new OwnerFile(site.storage()).add(site.sentinelIds());
    }
    Topology topology = site.cluster().topology();
    SiteRecords.recordPrimary(site.storage(), term, topology.databaseId(), topology.site().cutMs());
    this.writer = new SimArchiveWriter(site.storage(), site.operator()::wallMs, term);
  }

  long archivedUntilMs() {
    return archivedUntilMs;
  }

  /** Takes and stores one cut, and passes on its time and data before any standby can see it. */
  void archive(BiConsumer<Long, Map<String, List<String>>> states) throws IOException {
    Topology topology = site.cluster().topology();
    CutAttempt attempt =
        new CutAttempt(
            topology.shards().stream().map(Shard::name).toList(), LIMIT_MS, false, Set.of());
    Map<String, List<String>> lists = Map.of();
    while (!attempt.isFinished()) {
      if (attempt.state() == CutAttempt.State.RESUMING) {
        lists = site.lists(topology, attempt.cut());
      }
      attempt.onReplies(
          calls.callEach(mastersOf(topology, attempt.shards()), attempt.command()),
          site.operator().wallMs());
    }
    if (attempt.state() != CutAttempt.State.DONE) {
      calls.close();
      throw new IOException(attempt.failure());
    }
    boolean hasBases = true;
    for (ShardPosition position : attempt.cut().shards()) {
      hasBases &= store(position, topology.shard(position.shard()).orElseThrow());
    }
    states.accept(attempt.cut().timeMs(), lists);
    writer.record(attempt.cut());
    archivedUntilMs = hasBases ? attempt.cut().timeMs() : archivedUntilMs;
  }

  private static Map<String, Endpoint> mastersOf(Topology topology, List<String> shards) {
    Map<String, Endpoint> masters = new TreeMap<>();
    shards.forEach(shard -> masters.put(shard, topology.masterOf(shard).orElseThrow()));
    return masters;
  }

  /** Returns whether the stream already had a base. */
  private boolean store(ShardPosition position, Shard shard) throws IOException {
    Endpoint master = shard.masterCopy().endpoint();
    for (int polls = 0;
        !position.isConfirmedBy(calls.call(master, CutAttempt.STATE_COMMAND));
        polls++) {
      if (polls == MAX_CONFIRM_POLLS) {
        throw new IOException(shard.name() + " does not confirm the cut");
      }
      site.operator().scheduler().runFor(CONFIRM_POLL_MS);
    }
    SimNode node = site.cluster().node(shard.master());
    if (!node.isAlive()
        || !shard.isMaster(node.host(), node.incarnation())
        || !node.replication(shard.name()).history().id().equals(position.replicationId())) {
      throw new IOException(shard.name() + " has lost its master");
    }
    if (writer.storeStream(position, node.replication(shard.name()))) {
      return true;
    }
    SimCalls.Snapshot snapshot = calls.fetchSnapshot(master);
    if (snapshot.position().history().equals(position.replicationId())) {
      writer.storeBase(shard.name(), snapshot.position(), snapshot.rdb());
    }
    return false;
  }
}
