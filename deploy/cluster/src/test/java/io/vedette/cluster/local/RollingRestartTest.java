package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollingRestartTest {
  /** The directory is empty, so no process can start. */
  @Test
  void aFailureNamesTheCommandThatContinuesWithTheFailedProcess(@TempDir Path dir) {
    List<ClusterMember> members =
        List.of(
            new ClusterMember(ProcessRole.PROXY, "proxy-1", 6379, 13300, 0),
            new ClusterMember(ProcessRole.NODE, "node-1", 13000, 13100, 0));
    List<Running> processes =
        members.stream().map(it -> new Running(it, new ProcessId(Integer.MAX_VALUE, 1))).toList();
    RollingRestart restart =
        new RollingRestart(
            new LocalCluster(dir, Launcher.of(dir)),
            new ClusterStateFile(dir, 1, 0, "", processes),
            Timeout.whileProgressing(),
            _ -> {});
    assertThatThrownBy(() -> restart.run(members))
        .isInstanceOf(ClusterException.class)
        .hasMessageEndingWith("run 'vedette restart proxy-1 node-1'");
  }
}
