package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StatusTest {
  /** An unreachable sentinel may still be starting, but a refusal is permanent. */
  @Test
  void waitsForSentinelsButNotForAnotherRefusal() throws Exception {
    try (ServerSocket sentinel = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Void> asked = CompletableFuture.runAsync(() -> leaveThenRefuse(sentinel));
      String address = "127.0.0.1:" + sentinel.getLocalPort();
      assertThat(VedetteCommand.execute("status", "--wait", "60", "--sentinel", address))
          .isEqualTo(1);
      assertThat(asked).succeedsWithin(1, TimeUnit.SECONDS);
    }
  }

  private static void leaveThenRefuse(ServerSocket sentinel) {
    try {
      sentinel.accept().close();
      try (Socket client = sentinel.accept()) {
        client.getOutputStream().write("-NOAUTH\r\n".getBytes(StandardCharsets.UTF_8));
        client.getInputStream().readAllBytes();
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
