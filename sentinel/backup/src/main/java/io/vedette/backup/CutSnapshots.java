package io.vedette.backup;

import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.CutClient;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The connections that carry the snapshots of one cut, one per shard. */
final class CutSnapshots implements CutClient.Snapshots, Closeable {
  private final ClientAccess access;
  private final Map<String, SnapshotFetch> fetches = new HashMap<>();

  CutSnapshots(ClientAccess access) {
    this.access = access;
  }

  @Override
  public void connect(Map<String, Address> masters) throws IOException {
    for (Map.Entry<String, Address> master : masters.entrySet()) {
      fetches.put(master.getKey(), new SnapshotFetch(master.getValue(), access));
    }
  }

  @Override
  public void begin(Cut cut) throws IOException {
    for (SnapshotFetch fetch : fetches.values()) {
      fetch.requestAtCut(cut.timeMs());
    }
    for (SnapshotFetch fetch : fetches.values()) {
      fetch.awaitStart();
    }
  }

  SnapshotFetch of(String shard) {
    return fetches.get(shard);
  }

  Address anyMaster() {
    return fetches.values().iterator().next().address();
  }

  @Override
  public void close() throws IOException {
    for (SnapshotFetch fetch : fetches.values()) {
      fetch.close();
    }
  }
}
