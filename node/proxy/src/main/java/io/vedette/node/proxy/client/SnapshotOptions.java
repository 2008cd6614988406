package io.vedette.node.proxy.client;

import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandText;
import java.util.ArrayList;
import java.util.List;

/** The REPLCONF options with which a client of the proxy prepares its SYNC. */
public final class SnapshotOptions {
  private boolean acceptsEndMark;
  private boolean isSnapshotOnly;
  private boolean isReplica;

  /** Null for a full snapshot. */
  private Replconf.RdbFilter filter;

  /** Records an option. Those that do not concern a snapshot identify a replica. */
  public void add(Replconf option) {
    switch (option) {
      case Replconf.Capability capability -> acceptsEndMark |= capability.name().equals("eof");
      case Replconf.RdbOnly only -> isSnapshotOnly = only.enabled();
      case Replconf.RdbFilter given -> filter = given;
      default -> isReplica = true;
    }
  }

  /**
   * Whether the client expects writes after the snapshot. A Redis replica falls back to SYNC when
   * PSYNC fails, and would load one snapshot after another. A bare SYNC is how older backup tools
   * ask for a snapshot.
   */
  public boolean wantsStream() {
    return !isSnapshotOnly && (isReplica || filter != null);
  }

  /**
   * Returns the REPLCONF for the master. With {@code rdb-only}, the connection never counts as a
   * replica.
   */
  byte[] request() {
    List<String> words = new ArrayList<>(List.of("REPLCONF", "rdb-only", "1"));
    if (acceptsEndMark) {
      words.addAll(List.of("capa", "eof"));
    }
    if (filter != null) {
      words.addAll(List.of("rdb-filter-only", filter.functions() ? "functions" : ""));
    }
    return CommandText.of(words.toArray(String[]::new));
  }
}
