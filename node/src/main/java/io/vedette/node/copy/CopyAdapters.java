package io.vedette.node.copy;

import io.vedette.node.subsystem.aof.AofDisk;
import io.vedette.node.subsystem.control.role.CrashRecord;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.replica.MasterConnector;
import io.vedette.node.subsystem.snapshot.SnapshotPorts;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Replaces the adapters through which a shard copy uses the network and the disk, so that a
 * simulation can run the real subsystems on one thread. An empty value selects the real adapter.
 *
 * @param replication the links to the master and to replicas
 * @param imports the link to the source shard of a slot migration
 * @param peers the links to other masters for cross-shard transactions
 * @param snapshotFiles writes snapshot files
 * @param aofFiles writes the append-only file
 * @param preservation runs the disk tasks that preserve data before it is replaced
 * @param loader reads the data files
 * @param crashRecord outlasts a crash of the process
 * @param guardsFiles whether the append-only file is locked, and restored if it goes missing
 */
public record CopyAdapters(
    Optional<ReplicationPort> replication,
    Optional<MasterConnector> imports,
    Optional<PeerConnector> peers,
    Optional<SnapshotPorts> snapshotFiles,
    Optional<AofDisk> aofFiles,
    Optional<Executor> preservation,
    Optional<LoadingState.Port> loader,
    Optional<CrashRecord> crashRecord,
    boolean guardsFiles) {
  /** Selects the real adapter for everything. */
  public static final CopyAdapters REAL = real(Optional.empty(), true);

  /** Selects the real adapters for a copy whose files and crash record need not last. */
  public static CopyAdapters ofScratchCopy() {
    return real(
        Optional.of(new CrashRecord(ByteBuffer.allocateDirect(CrashRecord.BYTES), () -> {})),
        false);
  }

  private static CopyAdapters real(Optional<CrashRecord> crashRecord, boolean guardsFiles) {
    return new CopyAdapters(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        crashRecord,
        guardsFiles);
  }
}
