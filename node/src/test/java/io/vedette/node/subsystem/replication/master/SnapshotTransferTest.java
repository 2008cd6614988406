package io.vedette.node.subsystem.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.store.type.Types;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SnapshotTransferTest {
  private static final int VALUE_BYTES = 1_000_000;
  private static final String MARK = "m".repeat(40);
  private static final String HEADER = "$EOF:" + MARK + "\r\n";

  private final Keyspace keyspace = keyspace();
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

  private static Keyspace keyspace() {
    return new Keyspace(16, new Random(7), (database, key) -> {});
  }

  private void fill(int keys) {
    Random random = new Random(1);
    byte[] value = new byte[VALUE_BYTES];
    for (int i = 0; i < keys; i++) {
      random.nextBytes(value);
      byte[] key = ("key" + i).getBytes();
      keyspace.database(0).putString(key, 0, key.length, value, 0, value.length, -1);
    }
  }

  private SnapshotTransfer begin() {
    ReplicaProgress progress = new ReplicaProgress(1, "here", 0);
    progress.announced(new Replconf.Capability("eof"));
    ConnectedReplica replica = new ConnectedReplica(progress, NullSocket.INSTANCE);
    replica.setLink(
        message -> sent.writeBytes(((ReplicaLinkMessage.Payload) message).bytes().toByteArray()));
    return SnapshotTransfer.begin(
            List.of(replica),
            MARK,
            new KeyspaceSnapshots(keyspace, () -> false, () -> 0),
            new SnapshotIdentity("a".repeat(40), 7, 0, 2),
            SlotSet.NONE,
            RdbDialect.REDIS)
        .orElseThrow();
  }

  /** Loads the transferred bytes as a replica would. */
  private Keyspace load() throws RdbException {
    Keyspace loaded = keyspace();
    RdbReader reader = new RdbReader(new SnapshotLoader(loaded));
    byte[] bytes = sent.toByteArray();
    int from = HEADER.length();
    assertThat(new String(bytes, 0, from, StandardCharsets.US_ASCII)).isEqualTo(HEADER);
    assertThat(reader.feed(bytes, from, bytes.length - from))
        .isEqualTo(bytes.length - from - MARK.length());
    return loaded;
  }

  @Test
  void aSliceOfLargeValuesIsSmall() throws Exception {
    fill(20);
    SnapshotTransfer transfer = begin();
    transfer.announce();
    int before = 0;
    while (transfer.slice()) {
      assertThat(sent.size() - before).isLessThan(3 * VALUE_BYTES);
      before = sent.size();
    }
    assertThat(load().digest(Types::value)).isEqualTo(keyspace.digest(Types::value));
  }

  /** Scripts and functions are serialized when the snapshot begins, and may be large. */
  @Test
  void sendsNoBytesBeforeTheSnapshotIsAnnounced() throws Exception {
    byte[] script = "-- \u00ff ".repeat(VALUE_BYTES).getBytes(StandardCharsets.ISO_8859_1);
    keyspace.scripts().add(script, true);
    SnapshotTransfer transfer = begin();
    assertThat(sent.size()).isZero();
    transfer.announce();
    while (transfer.slice()) {
      assertThat(sent.size()).isPositive();
    }
    assertThat(load().scripts().all().getFirst().source()).isEqualTo(script);
  }
}
