package io.vedette.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.embedded.junit.VedetteClusterExtension;
import io.vedette.http.WebPort;
import java.io.IOException;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class FaultPortTest {
  private static final List<String> LOOPBACK = List.of("127.0.0.1");

  @RegisterExtension
  private static final VedetteClusterExtension SHARED =
      new VedetteClusterExtension(VedetteCluster.with().nodes(1).sentinels(1));

  /** Returns the status and the body, such as {@code 200 ok}. */
  private static String send(int port, String request, String... headers) throws IOException {
    try (Socket socket = new Socket(LOOPBACK.getFirst(), port)) {
      String head = request + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
      return response.split(" ")[1] + " " + response.split("\r\n\r\n", 2)[1].strip();
    }
  }

  private static String login(String password) {
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString((":" + password).getBytes(UTF_8));
  }

  @Test
  void injectsFaultsAndNamesTheMember(VedetteCluster cluster) throws IOException {
    try (WebPort faults = FaultPort.open(cluster, LOOPBACK, 0, "")) {
      int port = faults.number();
      assertThat(send(port, "POST /isolate?member=proxy")).isEqualTo("200 proxy-1");
      assertThat(send(port, "POST /await-ready")).startsWith("400 proxy-1 is isolated");
      assertThat(send(port, "POST /heal")).isEqualTo("200 ok");
      assertThat(send(port, "POST /crash?member=master&key=k")).isEqualTo("200 node-1");
      assertThat(send(port, "POST /delay?member=node-1&ms=1"))
          .startsWith("400 node-1 is not running");
      assertThat(send(port, "POST /restart?member=node-1")).isEqualTo("200 node-1");
      assertThat(send(port, "POST /await-ready")).isEqualTo("200 ok");
    }
  }

  @Test
  void theOnlyProxyIsFoundWhileItIsDown(VedetteCluster cluster) throws IOException {
    try (WebPort faults = FaultPort.open(cluster, LOOPBACK, 0, "")) {
      for (String action : List.of("isolate", "heal", "crash", "restart")) {
        assertThat(send(faults.number(), "POST /" + action + "?member=proxy"))
            .isEqualTo("200 proxy-1");
      }
    }
  }

  @Test
  void aLookupFailsAtOnceIfNoMemberCanAnswerIt(VedetteCluster cluster) {
    cluster.proxy().isolate();
    assertThatThrownBy(cluster::advertisedProxy).hasMessageStartingWith("every proxy is down");
    cluster.heal();
    cluster.member("sentinel-1").isolate();
    assertThatThrownBy(cluster::advertisedProxy).hasMessageStartingWith("every sentinel is down");
    cluster.member("node-1").isolate();
    assertThatThrownBy(() -> cluster.masterOf("k")).hasMessageStartingWith("every node is down");
  }

  @Test
  void rejectsWrongParametersBeforeItActs(VedetteCluster cluster) throws IOException {
    try (WebPort faults = FaultPort.open(cluster, LOOPBACK, 0, "")) {
      int port = faults.number();
      assertThat(send(port, "POST /crash")).startsWith("400 crash needs a member");
      assertThat(send(port, "POST /crash?member=node-9")).startsWith("400 unknown member");
      assertThat(send(port, "POST /crash?member=node-1&ms=5"))
          .startsWith("400 crash cannot use [ms]");
      assertThat(send(port, "POST /delay?member=node-1&ms=-1")).startsWith("400 delay needs 'ms'");
      assertThat(cluster.members()).allMatch(VedetteMember::isRunning);
    }
  }

  @Test
  void rejectsEveryRequestThatAWebPageCanSend(VedetteCluster cluster) throws IOException {
    try (WebPort faults = FaultPort.open(cluster, LOOPBACK, 0, "")) {
      int port = faults.number();
      String crash = "/crash?member=node-1";
      assertThat(send(port, "GET " + crash)).startsWith("405");
      assertThat(send(port, "POST " + crash, "Host: localhost", "Origin: http://site.test"))
          .startsWith("403");
      // After DNS rebinding, the page's origin is this port.
      assertThat(send(port, "POST " + crash, "Host: site.test", "Origin: http://site.test"))
          .startsWith("403");
      assertThat(cluster.members()).allMatch(VedetteMember::isRunning);
      assertThat(send(port, "POST /heal", "Host: container")).isEqualTo("200 ok");
    }
  }

  @Test
  void needsThePasswordEvenFromThisMachine(VedetteCluster cluster) throws IOException {
    try (WebPort faults = FaultPort.open(cluster, LOOPBACK, 0, "sécret")) {
      int port = faults.number();
      assertThat(send(port, "POST /heal")).startsWith("401");
      assertThat(send(port, "POST /heal", "Host: container")).startsWith("401");
      assertThat(send(port, "POST /heal", login("wrong"))).startsWith("401");
      assertThat(send(port, "POST /heal", login("sécret"))).isEqualTo("200 ok");
      assertThatThrownBy(() -> FaultPort.open(cluster, LOOPBACK, port, ""))
          .hasMessageContaining("--fault-port");
    }
  }

  @Test
  void noMemberAcceptsAFault(VedetteCluster cluster) throws IOException {
    for (VedetteMember member : cluster.members()) {
      assertThat(send(member.layout().httpPort(), "POST /crash?member=node-1")).startsWith("404");
    }
  }
}
