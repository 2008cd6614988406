package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.EventLoop;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.DownVote;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Role;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.process.BackgroundThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replication of users between transports, over loopback connections. */
class ControlTransportTest {
  private static final List<String> BIND = List.of("127.0.0.1");

  private final Endpoint sentinelAddress = freeAddress();
  private long incarnation;

  private static Endpoint freeAddress() {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new Endpoint("127.0.0.1", free.getLocalPort());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static PeerAuthentication noSecret() throws Exception {
    return PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", BIND);
  }

  private ControlTransport start(Endpoint address, List<Endpoint> sentinels) throws Exception {
    ControlTransport transport = ControlTransport.open(address, BIND, ++incarnation, noSecret());
    transport.users().join(() -> sentinels, LwwStore.NONE);
    return transport;
  }

  private ControlTransport startSentinel() throws Exception {
    ControlTransport sentinel = start(sentinelAddress, List.of());
    sentinel.receive(Role.SENTINEL, _ -> {});
    return sentinel;
  }

  private ControlTransport startProxy(Endpoint address) throws Exception {
    return start(address, List.of(sentinelAddress));
  }

  private static void awaitUsers(ControlTransport transport, Map<String, String> expected) {
    await()
        .atMost(1, TimeUnit.MINUTES)
        .untilAsserted(() -> assertThat(transport.users().texts()).isEqualTo(expected));
  }

  @Test
  void aSentinelForwardsAChangeThatWasMadeBeforeItStarted() throws Exception {
    try (ControlTransport first = startProxy(freeAddress());
        ControlTransport second = startProxy(freeAddress())) {
      first.users().publish("anna", "on");
      try (ControlTransport sentinel = startSentinel()) {
        awaitUsers(sentinel, Map.of("anna", "on"));
        awaitUsers(second, Map.of("anna", "on"));
        second.users().publish("anna", "deleted");
        awaitUsers(first, Map.of("anna", "deleted"));
      }
    }
  }

  /** An embedded member's halt stops the thread while its actor system closes the transport. */
  @Test
  void closeReturnsAndFreesThePortIfTheThreadIsStopping() throws Exception {
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      ControlTransport transport = startSentinel();
      CompletableFuture<Void> closed =
          CompletableFuture.runAsync(transport::close, BackgroundThreads.EXECUTOR);
      LockSupport.parkNanos(random.nextInt(200_000));
      ((EventLoop) transport.thread()).shutdownGracefully(0, 0, TimeUnit.SECONDS);
      assertThat(closed).succeedsWithin(1, TimeUnit.MINUTES);
    }
  }

  private static void awaitConnected(ControlTransport sentinel, ControlTransport... proxies) {
    for (ControlTransport proxy : proxies) {
      await()
          .atMost(1, TimeUnit.MINUTES)
          .until(() -> proxy.openPeers().contains(sentinel.control()));
      await()
          .atMost(1, TimeUnit.MINUTES)
          .until(() -> sentinel.openPeers().contains(proxy.control()));
    }
  }

  @Test
  void aDeliveryWaitsForTheListenersOfOtherProcesses() throws Exception {
    Map<String, String> applied = new ConcurrentHashMap<>();
    Executor slowLoop = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);
    try (ControlTransport sentinel = startSentinel();
        ControlTransport first = startProxy(freeAddress());
        ControlTransport second = startProxy(freeAddress())) {
      second.users().subscribe(slowLoop, applied::putAll);
      awaitConnected(sentinel, first, second);

      for (ControlTransport origin : List.of(first, sentinel)) {
        origin.users().publish("anna", "from " + origin);
        long startNs = System.nanoTime();
        origin.users().deliver(List.of(freeAddress())).get();
        assumeTrue(
            applied.containsValue("from " + origin)
                || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)
                    < ChangeDelivery.TIMEOUT_MS,
            "the delivery has given up on a stalled thread");
        assertThat(applied).containsEntry("anna", "from " + origin);
      }
    }
  }

  @Test
  void aDeliveryGivesUpOnAPausedProcessWhichGetsTheChangeLater() throws Exception {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    try (ControlTransport sentinel = startSentinel();
        ControlTransport proxy = startProxy(freeAddress());
        ControlTransport paused = startProxy(freeAddress())) {
      awaitConnected(sentinel, proxy, paused);
      CompletableFuture<Void> blocked = new CompletableFuture<>();
      paused
          .thread()
          .execute(() -> {
            blocked.complete(null);
            resumed.join();
          });
      // An event loop may read its sockets before it runs a queued task.
      blocked.join();

      proxy.users().publish("anna", "deleted");
      try {
        proxy.users().deliver(List.of()).get();
        assertThat(paused.users().texts()).isEmpty();
      } finally {
        resumed.complete(null);
      }

      awaitUsers(paused, Map.of("anna", "deleted"));
    }
  }

  @Test
  void aProcessThatAwaitsItsDatabaseIdTakesNoDeliveredUsers() throws Exception {
    try (ControlTransport sentinel = startSentinel();
        ControlTransport proxy = startProxy(freeAddress())) {
      awaitConnected(sentinel, proxy);
      sentinel.awaitDatabaseId();

      proxy.users().publish("anna", "on");
      await()
          .atMost(1, TimeUnit.MINUTES)
          .ignoreExceptions()
          .untilAsserted(() -> proxy.sendUsers(sentinelAddress).get());

      assertThat(sentinel.users().texts()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberOfAnotherDatabaseIsRefusedAndReported(boolean connectsWithoutId) throws Exception {
    Queue<ControlMessage> received = new ConcurrentLinkedQueue<>();
    Endpoint nodeAddress = freeAddress();
    try (ControlTransport sentinel = startSentinel();
        ControlTransport node = start(nodeAddress, List.of())) {
      node.receive(Role.NODE, received::add);
      if (connectsWithoutId) {
        await()
            .atMost(1, TimeUnit.MINUTES)
            .until(() -> sendFence(sentinel, nodeAddress, 1), _ -> !received.isEmpty());
      }
      node.setDatabaseId(1);
      sentinel.setDatabaseId(3);
      sentinel.users().publish("anna", "on");

      Fence foreign =
          await()
              .until(
                  () -> sendFence(sentinel, nodeAddress, 2),
                  _ -> !sentinel.foreignPeerProblems().isEmpty());

      assertThat(sentinel.foreignPeerProblems())
          .extracting(Problem::subject)
          .containsExactly(nodeAddress.toString());
      assertThat(received).doesNotContain(foreign);
      assertThat(node.users().texts()).isEmpty();
    }
  }

  private static Fence sendFence(ControlTransport sentinel, Endpoint node, long epoch) {
    Fence fence = new Fence(sentinel.control(), "shard-0", epoch, false);
    sentinel.send(Role.NODE, node, fence);
    return fence;
  }

  @Test
  void deliversEveryHealthCheckOfARoundWhileManyCopiesAreDown(@TempDir Path directory)
      throws Exception {
    List<HealthCheck> round = new ArrayList<>();
    for (int downCopies : new int[] {200, 100, 0, 100}) {
      List<DownVote> down =
          IntStream.range(0, downCopies)
              .mapToObj(i -> new DownVote("shard-" + i, "node-2", 1, true))
              .toList();
      for (int i = 0; i < 250; i++) {
        round.add(new HealthCheck(sentinelAddress, "shard-" + i, round.size(), 1, -1, 1000, down));
      }
    }
    Endpoint nodeAddress = freeAddress();
    Queue<ControlMessage> received = new ConcurrentLinkedQueue<>();
    // With TLS, a burst of frames stays buffered until the event loop's next task.
    Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
    Files.setPosixFilePermissions(secret, Set.of(PosixFilePermission.OWNER_READ));
    PeerAuthentication tls =
        PeerAuthentication.of(secret.toString(), Openness.UNLESS_SECRET, "db", BIND);
    try (ControlTransport sentinel = ControlTransport.open(sentinelAddress, BIND, 1, tls);
        ControlTransport node = ControlTransport.open(nodeAddress, BIND, 2, tls)) {
      node.receive(Role.NODE, received::add);
      await()
          .until(() -> {
            sentinel.send(Role.SENTINEL, nodeAddress, round.getFirst());
            return sentinel.openPeers().contains(nodeAddress);
          });

      sentinel.thread().execute(() -> round.forEach(c -> sentinel.send(Role.NODE, nodeAddress, c)));

      await().atMost(1, TimeUnit.MINUTES).until(received::size, size -> size == round.size());
      assertThat(List.copyOf(received)).isEqualTo(round);
    }
  }

  @Test
  void aChangeInAReplacedProcessReachesTheSentinelThroughItsSuccessor() throws Exception {
    Endpoint address = freeAddress();
    Process successorProcess = new ProcessBuilder("sleep", "60").start();
    try (ControlTransport sentinel = startSentinel();
        ControlTransport replaced = startProxy(address)) {
      await().atMost(1, TimeUnit.MINUTES).until(replaced.users()::hasCompared);
      replaced.allowTakeover(_ -> {});
      TakeoverClient.replace(address, BIND, noSecret(), "", successorProcess.pid());
      try (ControlTransport successor = startProxy(address)) {
        replaced.users().publish("anna", "on");
        awaitUsers(successor, Map.of("anna", "on"));
        awaitUsers(sentinel, Map.of("anna", "on"));
      }
    } finally {
      successorProcess.destroyForcibly();
    }
  }
}
