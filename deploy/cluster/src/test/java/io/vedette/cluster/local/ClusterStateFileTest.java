package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterStateFileTest {
  private static final Running NODE =
      new Running(
          new ClusterMember(ProcessRole.NODE, "node-1", 13000, 13100, 0), new ProcessId(7, 99));
  private static final Running PROXY =
      new Running(
          new ClusterMember(ProcessRole.PROXY, "proxy-1", 6379, 13300, 0), new ProcessId(8, 100));

  @TempDir private Path dir;

  @Test
  void savesLoadsAndDeletesTheState() throws IOException {
    ClusterStateFile state = new ClusterStateFile(dir, 3, 2, "pass word", List.of(NODE, PROXY));
    state.save();
    assertThat(ClusterStateFile.load(dir)).contains(state);
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(dir.resolve("cluster.state"))))
        .isEqualTo("rw-------");
    ClusterStateFile.delete(dir);
    assertThat(ClusterStateFile.load(dir)).isEmpty();
  }

  @Test
  void theErrorForADamagedStateFileNamesTheFile() throws IOException {
    Files.writeString(dir.resolve("cluster.state"), "version 1\nprocess node\n");
    assertThatThrownBy(() -> ClusterStateFile.load(dir))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("cluster.state is damaged");
  }

  @Test
  void findsTheNodeOfACopyByItsPort() {
    ClusterStateFile state = new ClusterStateFile(dir, 3, 2, "", List.of(NODE, PROXY));
    assertThat(state.nodeAt(Address.local(13002))).contains(NODE);
    assertThat(state.nodeAt(Address.local(13003))).as("a later shard's").contains(NODE);
    assertThat(state.nodeAt(Address.local(13099))).isEmpty();
    assertThat(state.nodeAt(Address.local(12999))).isEmpty();
  }

  @Test
  void aReusedPidIsNotMistakenForTheOriginalProcess() {
    ProcessId self = ProcessId.of(ProcessHandle.current().pid());
    assertThat(self.isAlive()).isTrue();
    ProcessId earlier = new ProcessId(self.pid(), self.startTicks() - 1);
    assertThat(earlier.isAlive()).isFalse();
    // This would kill the test's own JVM if the start time were ignored.
    earlier.signal("KILL");
  }
}
