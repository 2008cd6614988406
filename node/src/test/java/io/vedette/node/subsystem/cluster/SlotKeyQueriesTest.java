package io.vedette.node.subsystem.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.store.keyspace.slot.SlotKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotKeyQueriesTest {
  private static final long REPLICA_ID = 101;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private long nowNs;

  @Test
  void aQueryThatRunsInSlicesWaitsForTheWritesThatItShows() throws Exception {
    SlotKeyQueries queries =
        new SlotKeyQueries(rig.copy, rig.replication, () -> nowNs += BackgroundScheduler.SLICE_NS);
    // The rig has no cluster subsystem, so an unused command runs the query.
    rig.commands.register(
        "lolwut", x -> queries.answer(x, SlotKeys.counted(rig.keyspace), (_, reply) -> reply.ok()));
    String history = rig.replication.history().id();
    rig.replication
        .requests()
        .psync(REPLICA_ID, "127.0.0.1", ShardRig.unread(), history, 1, rig.nowMs);
    ShardRig.Connection writer = rig.connect();
    for (int i = 0; i < 2_000; i++) {
      writer.send("SET k" + i + " v");
    }
    rig.config.change(List.of("confirm-writes", "replica"), false);
    confirm();

    ShardRig.Connection reader = rig.connect();
    assertThat(reader.send("LOLWUT")).isEmpty();
    writer.send("SET unconfirmed v");
    while (rig.copy.background().hasWork()) {
      rig.fireTimers();
    }
    assertThat(reader.take()).isEmpty();
    confirm();
    assertThat(reader.take()).isEqualTo("+OK");
  }

  private void confirm() {
    rig.replication.on(new ReplicaAck(REPLICA_ID, rig.log.offset(), -1), rig.nowMs);
  }
}
