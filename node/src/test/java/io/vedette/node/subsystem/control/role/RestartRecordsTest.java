package io.vedette.node.subsystem.control.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.snapshot.SnapshotSubsystem;
import io.vedette.protocol.topology.Endpoint;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartRecordsTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final CopyRoleController control =
      new CopyRoleController(
          new Endpoint("127.0.0.1", 17000),
          "shard-0",
          "node-0",
          1,
          "r".repeat(40),
          1,
          new HeartbeatResponder(),
          new ClusteredReplication(rig.replication, rig.copy.clock()));

  @TempDir private Path directory;

  @Test
  void aShutdownWhileTheFilesLoadKeepsTheRecordOfThePreviousShutdown() {
    new CleanShutdownFile(directory).write(7, "id", 100, 100);
    RestartRecords records = newRecords();

    control.retire();
    records.onStart(control, Optional.empty());

    assertThat(directory.resolve("clean-shutdown")).exists();
  }

  private RestartRecords newRecords() {
    CopyDescriptor descriptor = new CopyDescriptor(directory, 0, true);
    SnapshotSubsystem snapshots =
        new SnapshotSubsystem(
            rig.copy, descriptor, rig.replication, rig.snapshots, Optional.empty());
    AofSubsystem aof =
        new AofSubsystem(
            rig.copy, descriptor, rig.replication, snapshots.snapshots(), Optional.empty(), false);
    CrashRecord crashRecord =
        new CrashRecord(ByteBuffer.allocateDirect(CrashRecord.BYTES), () -> {});
    return new RestartRecords(directory, crashRecord, aof, rig.replication);
  }
}
