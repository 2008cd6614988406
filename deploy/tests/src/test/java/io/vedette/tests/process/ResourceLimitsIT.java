package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.transport.Transport;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests a server under the limits that a container or a service manager imposes. */
class ResourceLimitsIT {
  private static final long LIMIT_BYTES = 512L << 20;
  private static final int VALUE_BYTES = 60_000;

  /**
   * Runs a command under a seccomp filter that fails io_uring_setup (425) with ENOMEM for more than
   * one entry. {@code ulimit -l} has that effect only on some kernels.
   */
  private static final String REFUSE_LARGE_RINGS =
      """
      import ctypes, os, struct, sys
      LOAD, IF_EQUAL, IF_GREATER, RETURN = 0x20, 0x15, 0x25, 0x06
      steps = [(LOAD, 0, 0, 0), (IF_EQUAL, 0, 3, 425), (LOAD, 0, 0, 16), (IF_GREATER, 0, 1, 1),
               (RETURN, 0, 0, 0x5000c), (RETURN, 0, 0, 0x7fff0000)]
      code = ctypes.create_string_buffer(b''.join(struct.pack('HBBI', *s) for s in steps))
      prctl, NO_NEW_PRIVS, SECCOMP = ctypes.CDLL(None).prctl, 38, 22
      prctl(NO_NEW_PRIVS, 1, 0, 0, 0)
      assert prctl(SECCOMP, 2, struct.pack('HP', len(steps), ctypes.addressof(code)), 0, 0) == 0
      os.execv(sys.argv[1], sys.argv[1:])
      """;

  @Test
  void dataFillsOverHalfOfTheMemoryLimitBeforeWritesGetOom() throws IOException {
    Launcher launcher = Launcher.ofCheckout().withJvmOptions("-XX:MaxRAM=" + LIMIT_BYTES);
    String lastByte = Integer.toString(VALUE_BYTES - 1);
    try (TestServer server =
            TestServer.startIn(launcher, TestDirectory.of("memory-limit"), "--save", "");
        RespClient client = server.connect()) {
      long keys = 0;
      Reply reply;
      do {
        reply = client.call("SETRANGE", "key:" + keys++, lastByte, "v");
      } while (reply instanceof Reply.Number && keys * VALUE_BYTES < LIMIT_BYTES);
      assertThat(reply.text()).startsWith("OOM");
      assertThat(keys * VALUE_BYTES).isGreaterThan(LIMIT_BYTES / 2);
      assertThat(server.peakResidentBytes()).isLessThan(LIMIT_BYTES);
    }
  }

  @Test
  void aFullReplicaResyncsAndRefusesASnapshotThatCannotFit() throws IOException {
    Launcher small = Launcher.ofCheckout().withJvmOptions("-Xmx96m");
    String[] directives = {"--save", "", "--enable-debug-command", "yes"};
    try (TestServer master = TestServer.startIn(TestDirectory.of("large-master"), directives);
        TestServer replica =
            TestServer.startIn(small, TestDirectory.of("full-replica"), directives);
        RespClient toMaster = master.connect();
        RespClient toReplica = replica.connect()) {
      fill(toMaster, "new:", 600);
      fill(toReplica, "old:", 480);
      assertThat(toReplica.call("DEBUG", "RELOAD").text()).startsWith("ERR not enough memory");
      Servers.follow(replica.address(), master.address());
      assertThat(toReplica.call("DBSIZE")).isEqualTo(new Reply.Number(600));

      toReplica.call("REPLICAOF", "NO", "ONE");
      fill(toMaster, "more:", 1400);
      toReplica.call("REPLICAOF", "127.0.0.1", Integer.toString(master.address().port()));
      replica.awaitLog("the master's data does not fit");
      assertThat(toReplica.call("DBSIZE")).isEqualTo(new Reply.Number(600));
    }
  }

  private static void fill(RespClient client, String prefix, int keys) throws IOException {
    assertThat(client.call("DEBUG", "POPULATE", "" + keys, prefix, "" + VALUE_BYTES).text())
        .isEqualTo("OK");
  }

  @Test
  void aServerFallsBackToEpollIfIoUringSetupFails() throws IOException {
    assumeTrue(Transport.IO_URING.isAvailable(), "io_uring is not available on this machine");
    Launcher launcher = Launcher.ofCheckout().behind("python3", "-c", REFUSE_LARGE_RINGS);
    try (TestServer server = TestServer.startIn(launcher, TestDirectory.of("refused-rings"));
        RespClient client = server.connect()) {
      assertThat(info(client, "server", "multiplexing_api")).isEqualTo("epoll");
      assertThat(server.log()).containsOnlyOnce("Using epoll");
    }
  }
}
