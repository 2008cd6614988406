package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.control.state.LwwMap;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.testkit.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests replication among two sentinels, two nodes and a proxy over a simulated lossy network. */
class SettingsReplicationTest {
  private record Frame(int from, int to, byte[] bytes) {}

  private static final int PROCESSES = 5;
  private static final int SENTINELS = 2;
  private static final int NODE = 2;
  private static final int OTHER_NODE = 3;
  private static final int PROXY = 4;

  private final Deque<Frame> network = new ArrayDeque<>();
  private final SettingsReplication[] processes = new SettingsReplication[PROCESSES];
  private final MemoryStore[] stores = new MemoryStore[PROCESSES];
  private final Set<Integer> isolated = new HashSet<>();

  SettingsReplicationTest() {
    startCluster();
  }

  private void startCluster() {
    isolated.clear();
    for (int i = 0; i < PROCESSES; i++) {
      stores[i] = new MemoryStore();
      start(i);
    }
    retryAll();
  }

  private static Endpoint endpoint(int process) {
    return new Endpoint("10.0.0.1", process);
  }

  /** Starts or restarts a process. The frames on its former connections are lost. */
  private void start(int self) {
    network.removeIf(frame -> frame.from == self || frame.to == self);
    processes[self] =
        new SettingsReplication(
            ControlFrames.USERS,
            Runnable::run,
            (to, bytes) -> network.add(new Frame(self, to.port(), bytes)),
            () -> self < SENTINELS ? others(self, PROCESSES, isolated) : List.of());
    processes[self].join(() -> others(self, SENTINELS, Set.of()), stores[self]);
  }

  private static List<Endpoint> others(int self, int count, Set<Integer> excluded) {
    return IntStream.range(0, count)
        .filter(other -> other != self && !excluded.contains(other))
        .mapToObj(SettingsReplicationTest::endpoint)
        .toList();
  }

  private void deliver(Frame frame) {
    if (!isolated.contains(frame.from) && !isolated.contains(frame.to)) {
      WireReader in = new WireReader(frame.bytes);
      assertThat(in.readByte()).isEqualTo(ControlFrames.USERS);
      processes[frame.to].onFrame(endpoint(frame.from), in);
    }
  }

  private void deliverAll() {
    for (int frames = 0; !network.isEmpty(); frames++) {
      assertThat(frames).as("the exchange terminates").isLessThan(10_000);
      deliver(network.remove());
    }
  }

  private void retryAll() {
    List.of(processes).forEach(SettingsReplication::retry);
    deliverAll();
  }

  private List<Map<String, String>> values() {
    return List.of(processes).stream().map(SettingsReplication::texts).toList();
  }

  /** A client that changes a user twice must not see the first change again. */
  @Test
  void anOutdatedNotificationIsSkipped() {
    Deque<Runnable> later = new ArrayDeque<>();
    List<Map<String, String>> notified = new ArrayList<>();
    processes[0].subscribe(later::add, notified::add);
    processes[0].publish("ann", "on +get");
    processes[0].publish("ann", "on");
    processes[0].publish("ann", "on");
    later.forEach(Runnable::run);
    assertThat(notified).containsExactly(Map.of("ann", "on"));
  }

  @Test
  void aChangeReachesAllProcessesWithoutARetry() {
    processes[NODE].publish("anna", "on nopass ~* &* +@all");
    deliverAll();
    assertThat(values()).containsOnly(Map.of("anna", "on nopass ~* &* +@all"));
    processes[PROXY].publish("anna", "deleted");
    deliverAll();
    assertThat(values()).containsOnly(Map.of("anna", "deleted"));
  }

  @Test
  void processesThatAreInSyncSendNothing() {
    processes[NODE].publish("anna", "on");
    deliverAll();
    List.of(processes).forEach(SettingsReplication::retry);
    assertThat(network).isEmpty();
  }

  @Test
  void isolatedProcessesCatchUpWithoutANewConnection() {
    isolated.addAll(Set.of(0, OTHER_NODE));
    processes[NODE].publish("anna", "on");
    processes[OTHER_NODE].publish("bert", "off");
    deliverAll();
    assertThat(processes[PROXY].texts()).containsOnlyKeys("anna");
    isolated.clear();
    retryAll();
    assertThat(values()).containsOnly(Map.of("anna", "on", "bert", "off"));
  }

  @Test
  void aRestartedProxyGetsTheEntriesWhenItsConnectionOpens() {
    processes[NODE].publish("anna", "on");
    deliverAll();
    stores[PROXY] = new MemoryStore();
    start(PROXY);
    network.clear();
    assertThat(processes[PROXY].hasCompared()).isFalse();

    processes[PROXY].onConnectionOpen(endpoint(0));
    deliverAll();
    assertThat(processes[PROXY].hasCompared()).isTrue();
    assertThat(processes[PROXY].texts()).containsOnlyKeys("anna");
  }

  @Test
  void aDifferingDigestAloneDoesNotCountAsKnowingTheEntries() {
    start(PROXY);
    network.clear();
    deliver(digestFrame(0, PROXY, 42));
    assertThat(processes[PROXY].hasCompared()).isFalse();
  }

  /** Returns a reply with only a digest. */
  private static Frame digestFrame(int from, int to, long digest) {
    WireWriter out = new WireWriter();
    out.writeByte(ControlFrames.USERS);
    out.writeBoolean(false);
    out.writeFixedLong(digest);
    out.writeList(List.<String>of(), WireWriter::writeString);
    return new Frame(from, to, out.toByteArray());
  }

  @Test
  void allProcessesConvergeAfterLossesPartitionsAndRestarts() {
    for (long seed : Seeds.range(300)) {
      startCluster();
      Random random = new Random(seed);
      for (int step = random.nextInt(200); step >= 0; step--) {
        takeRandomStep(random);
      }
      LwwMap surviving = new LwwMap();
      List.of(stores).forEach(store -> surviving.mergeLines(store.lines));

      isolated.clear();
      retryAll();
      assertThat(values()).as("seed " + seed).containsOnly(surviving.texts());
      List.of(processes).forEach(SettingsReplication::retry);
      assertThat(network).as("seed " + seed).isEmpty();
    }
  }

  private void takeRandomStep(Random random) {
    int process = random.nextInt(PROCESSES);
    switch (random.nextInt(12)) {
      case 0 -> processes[process].publish("u" + random.nextInt(3), "on >" + random.nextInt(99));
      case 1 -> processes[process].retry();
      case 2 -> network.removeIf(_ -> random.nextBoolean());
      case 3 -> {
        if (!isolated.remove(process) && random.nextBoolean()) {
          isolated.add(process);
        }
      }
      case 4 -> {
        if (process == PROXY || random.nextBoolean()) {
          stores[process] = new MemoryStore();
        }
        start(process);
      }
      case 5 -> {
        int peer = (process + 1 + random.nextInt(PROCESSES - 1)) % PROCESSES;
        processes[process].onConnectionOpen(endpoint(peer));
      }
      default -> {
        for (int frames = random.nextInt(8); frames > 0 && !network.isEmpty(); frames--) {
          deliver(network.remove());
        }
      }
    }
  }

  @Test
  void aTombstoneBeatsOlderValuesAndLosesToALaterOne() {
    LwwMap map = new LwwMap();
    map.update("hz", "20");
    List<String> older = map.lines();
    map.remove("hz", "10");
    map.mergeLines(older);
    assertThat(map.texts()).isEmpty();
    assertThat(map.lines()).as("as release 0.7 reads it").containsExactly("1000000000 hz 10");
    map.update("hz", "10");
    assertThat(map.texts()).containsEntry("hz", "10");
  }

  @Test
  void aRemovalBeatsAValueThatHasNotArrivedYet() {
    for (int round = 0; round < 2; round++) {
      processes[NODE].publish("hz", "20");
      processes[PROXY].remove("hz", "10");
      deliverAll();
      assertThat(values()).containsOnly(Map.of());
    }
  }

  @Test
  void changesRightAfterAStartBeatEarlierRemovals() {
    processes[NODE].remove("hz", "10");
    processes[NODE].remove("timeout", "0");
    processes[NODE].publish("timeout", "5");
    deliverAll();
    stores[PROXY] = new MemoryStore();
    start(PROXY);
    processes[PROXY].publish("hz", "30");
    processes[PROXY].remove("timeout", "0");
    deliverAll();
    assertThat(values()).containsOnly(Map.of("hz", "30"));
    processes[NODE].remove("hz", "10");
    deliverAll();
    assertThat(values()).containsOnly(Map.of());
  }
}
