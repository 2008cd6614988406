package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the packaged HAProxy configuration in front of two proxies. */
class HaproxyIT {
  private static final int CLIENTS = 4;

  @Test
  void aStoppingProxyIsDrainedAndAFrozenOneIsCutOff() throws Exception {
    Optional<Path> haproxy = RealTools.onPath("haproxy");
    RealTools.skipUnless(haproxy.isPresent(), "haproxy is not installed");
    try (TestDeployment cluster = TestDeployment.startSmall("haproxy", 1)) {
      Path dir = cluster.cluster().dir();
      Running first = cluster.state().members(ProcessRole.PROXY).getFirst();
      int port = Servers.ports(4);
      String own =
          String.format(
              Locale.ROOT,
              "--name proxy-2 --port %d --http-port %d --control-port %d",
              port + 1,
              port + 2,
              port + 3);
      ProcessId second =
          Launcher.ofCheckout()
              .start(
                  dir.resolve("log/proxy-2.log"),
                  Stream.concat(
                          Stream.of("proxy", "--config", first.member().configFile(dir).toString()),
                          Stream.of(own.split(" ")))
                      .toList());
      Path file = dir.resolve("haproxy.cfg");
      Files.writeString(
          file,
          Files.readString(Launcher.checkout().resolve("deploy/package/haproxy/haproxy.cfg"))
              .replace("bind :6380", "bind 127.0.0.1:" + port)
              .replace("maxconn 10000", "maxconn 100")
              .replaceAll("(?m)^ +(user|group|log) .*$", "")
              .replace("db1:6379", cluster.proxy() + " port " + first.member().httpPort())
              .replace("db2:6379", "127.0.0.1:" + (port + 1) + " port " + (port + 2))
              .replace("server db3 db3:6379", ""));
      Process balancer =
          new ProcessBuilder(haproxy.orElseThrow().toString(), "-db", "-f", file.toString())
              .redirectErrorStream(true)
              .redirectOutput(dir.resolve("log/haproxy.log").toFile())
              .start();
      try {
        Address address = Address.local(port);
        awaitBothProxies(address);
        assertNoWriteIsInDoubtWhileAProxyStops(address, first.id());
        cluster.restart(first);
        awaitBothProxies(address);
        assertAFrozenProxyLosesItsClients(address, second, port + 1);
      } finally {
        balancer.destroyForcibly();
        second.signal("KILL");
      }
    }
  }

  private static void awaitBothProxies(Address address) {
    Set<String> ports = new HashSet<>();
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(
            () ->
                Servers.call(address, "SET", "k", "v").is("OK")
                    && ports.add(Servers.info(address, "server").get("tcp_port"))
                    && ports.size() == 2);
  }

  /** Each client counts its acknowledged increments, and reconnects when its connection ends. */
  private static void assertNoWriteIsInDoubtWhileAProxyStops(Address address, ProcessId proxy)
      throws Exception {
    AtomicLong acknowledged = new AtomicLong();
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Future<Integer>> disconnections = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        disconnections.add(threads.submit(() -> increment(address, proxy, acknowledged)));
      }
      await().atMost(WAIT_TIMEOUT).until(() -> acknowledged.get() > 500);
      proxy.signal("TERM");
      for (Future<Integer> count : disconnections) {
        assertThat(count.get()).as("disconnections of one client").isLessThan(3);
      }
    }
    assertThat(Servers.call(address, "GET", "counter").text()).isEqualTo(acknowledged.toString());
  }

  private static int increment(Address address, ProcessId proxy, AtomicLong acknowledged) {
    int disconnections = 0;
    while (proxy.isAlive()) {
      try (RespClient client = Servers.connect(address)) {
        while (proxy.isAlive()) {
          assertThat(client.call("INCR", "counter")).isInstanceOf(Reply.Number.class);
          acknowledged.incrementAndGet();
        }
      } catch (IOException _) {
        disconnections++;
      }
    }
    return disconnections;
  }

  private static void assertAFrozenProxyLosesItsClients(Address address, ProcessId proxy, int port)
      throws IOException {
    try (RespClient one = Servers.connect(address);
        RespClient other = Servers.connect(address)) {
      RespClient client =
          Servers.info(one, "server", "tcp_port").equals(Integer.toString(port)) ? one : other;
      assertThat(Servers.info(client, "server", "tcp_port")).isEqualTo(Integer.toString(port));
      proxy.signal("STOP");
      await().atMost(WAIT_TIMEOUT).until(proxy::isHalted);
      assertThatThrownBy(() -> client.call("PING"))
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(SocketTimeoutException.class);
    }
    assertThat(Servers.call(address, "GET", "k").text()).isEqualTo("v");
  }
}
