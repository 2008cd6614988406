package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadinessCheckTest {
  @Test
  void progressNamesTheStartedProcessesAndATimeoutNamesTheCause(@TempDir Path dir)
      throws IOException {
    try (ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Socket refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      int closed = refusing.getLocalPort();
      List<Running> processes =
          List.of(
              running(ProcessRole.SENTINEL, closed, closed),
              running(ProcessRole.NODE, closed, listening.getLocalPort()));
      ReadinessCheck check =
          new ReadinessCheck(
              dir,
              new ClusterStateFile(dir, 1, 0, "", processes),
              firstReport -> {
                throw new CancellationException(firstReport);
              });

      assertThatThrownBy(() -> check.await(Timeout.ofSeconds(60)))
          .hasMessageEndingWith("started node-1; starting sentinel-1");
      assertThatThrownBy(() -> check.await(Timeout.ofSeconds(0)))
          .hasMessageContainingAll(closed + " is not responding", "refused");
    }
  }

  private static Running running(ProcessRole role, int port, int httpPort) {
    return new Running(
        new ClusterMember(role, role.command() + "-1", port, port, httpPort),
        ProcessId.of(ProcessHandle.current().pid()));
  }
}
