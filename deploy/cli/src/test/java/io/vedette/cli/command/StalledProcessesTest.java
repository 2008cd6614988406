package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.command.ScriptedProcess.ErrorReply;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterSurvey;
import io.vedette.cluster.view.NodeHandover;
import io.vedette.cluster.view.NodeLeave;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.SentinelGroupClient;
import io.vedette.cluster.view.ShardHandover;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the tools wait for a stalled process, and do not take its silence for success. */
@Tag("full")
class StalledProcessesTest {
  private static final Timeout LONG = Timeout.ofSeconds(120);

  @AutoClose private final ScriptedProcess sentinel = new ScriptedProcess();
  @AutoClose private final ScriptedProcess node = new ScriptedProcess();
  private final ClusterInventory inventory = inventory(sentinel.address());
  private final AtomicInteger requests = new AtomicInteger();
  private final List<String> progress = new ArrayList<>();

  StalledProcessesTest() throws IOException {}

  private static ClusterInventory inventory(Address sentinel) {
    var entry =
        new ClusterInventory.Entry(
            ProcessRole.SENTINEL,
            "sentinel-1",
            sentinel,
            Optional.empty(),
            1,
            ClusterInventory.Condition.RUNNING);
    return new ClusterInventory(1, 1, List.of(entry), ClientAccess.password(""));
  }

  private List<Object> topology(int shards, String master, int epoch) {
    List<Object> shard =
        ScriptedProcess.shard(node.entry("node", master, true), node.entry("node", "node-3", true));
    shard.set(shard.indexOf("epoch") + 1, epoch);
    return List.of("shards", Collections.nCopies(shards, shard));
  }

  /** Makes the sentinel report this topology, and accept and count all requests. */
  private void report(Supplier<Object> topology) {
    sentinel.answerAsSentinel(command -> {
      if (command.equals("SENTINEL TOPOLOGY")) {
        return topology.get();
      }
      requests.incrementAndGet();
      return "OK";
    });
  }

  @Test
  void aReshardWaitsForASilentSentinel() {
    new ReshardClient(
            inventory,
            line -> {
              progress.add(line);
              report(() -> topology(2, "node-1", 1));
            })
        .await(2);
    assertThat(progress).contains("waiting for a sentinel to respond");
  }

  @Test
  void aRequestWithALateReplyIsSentOnce() {
    sentinel.answer(command -> {
      if (command.startsWith("SENTINEL RESHARD")) {
        requests.incrementAndGet();
        PollSleep.ms(2_200);
      }
      return "OK";
    });
    new ReshardClient(inventory, progress::add).begin(2);
    assertThat(requests).hasValue(1);
  }

  @Test
  void aWrongAddressFailsWithoutWaiting() throws IOException {
    try (Socket refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      ClusterInventory wrong = inventory(Address.local(refusing.getLocalPort()));
      assertThatThrownBy(() -> new ReshardClient(wrong, progress::add).begin(2))
          .hasMessageStartingWith("cannot reach a sentinel");
      assertThatThrownBy(() -> new NodeHandover(wrong, LONG, progress::add).run("node-1"))
          .hasMessageStartingWith("cannot reach a sentinel");
      assertThatThrownBy(() ->
              ClusterSurvey.awaitThrough(wrong.sentinels(), wrong.access(), LONG, progress::add))
          .hasMessageStartingWith("cannot query the sentinel");
      assertThat(progress).isEmpty();
    }
  }

  @Test
  void silenceDoesNotMeanThatANodeHasNoMasters() {
    assertThatThrownBy(
            () -> new NodeHandover(inventory, Timeout.ofSeconds(0), progress::add).run("node-1"))
        .hasMessageStartingWith("no sentinel reports the masters");
  }

  @Test
  void aReshardThatIsCanceledBeforeItBeginsIsNotRequestedAgain() {
    report(() -> topology(1, "node-1", 1));
    ReshardClient reshard = new ReshardClient(inventory, Timeout.ofSeconds(6), progress::add);
    reshard.begin(2);
    assertThatThrownBy(() -> reshard.await(2)).hasMessageContaining("is 1, not 2");
    assertThat(requests).hasValue(1);
  }

  @Test
  void discoveryWaitsForASilentSentinel() {
    ClusterSurvey survey =
        ClusterSurvey.awaitThrough(
            inventory.sentinels(), inventory.access(), LONG, _ -> report(List::of));
    assertThat(survey.inventory().shards()).isOne();
  }

  @Test
  void theRemovalOfASentinelWaitsForTheListOfVoters() {
    List<?> voters = List.of(List.of("name", "sentinel-1", "control", "sentinel-1:1"));
    List<?> group = ScriptedProcess.group(voters);
    var client =
        new SentinelGroupClient(inventory, LONG, _ -> report(() -> List.of("sentinels", group)));
    assertThatThrownBy(() -> client.remove("sentinel-2"))
        .hasMessageContaining("is not a voting sentinel");
  }

  @Test
  void aCanceledReshardIsNotReportedAsDone() {
    List<Object> move =
        List.of(
            "slots",
            "1",
            "from",
            "a",
            "to",
            "b",
            "phase",
            "planned",
            "keys",
            0,
            "expected-keys",
            0,
            "trouble",
            "");
    report(() -> List.of("shards", List.of(), "moves", List.of(move)));
    ReshardClient reshard =
        new ReshardClient(
            inventory,
            line -> {
              if (line.contains("planned")) {
                report(() -> topology(1, "node-1", 1));
              }
            });
    reshard.begin(2);
    assertThatThrownBy(() -> reshard.await(2)).hasMessageContaining("is 1, not 2");
    assertThat(requests).hasValue(1);
  }

  @Test
  void aHandoverThatKeepsTheMasterIsRepeatedAndReported() {
    report(() -> topology(1, requests.get() < 2 ? "node-1" : "node-2", 1 + requests.get()));
    new ShardHandover(inventory, LONG, progress::add).run("shard-0");
    assertThat(requests).hasValue(2);
    assertThat(progress)
        .containsOnlyOnce("node-1 is still the master of shard-0; requesting the handover again");
  }

  @Test
  void aNodeHasNotLeftWhileItsControlPortIsOpen() throws IOException {
    report(() -> {
      if (node.connections() > 0) {
        return new ErrorReply("ERR end of script");
      }
      return List.of(
          "processes",
          List.of(node.entry("node", "node-1", requests.get() == 0, "control", node.address())));
    });
    NodeLeave leave = new NodeLeave(inventory, LONG, progress::add);
    leave.begin("node-1");
    assertThatThrownBy(() -> leave.await("node-1")).hasMessageEndingWith("end of script");

    node.close();
    report(List::of);
    leave.await("node-1");
  }
}
