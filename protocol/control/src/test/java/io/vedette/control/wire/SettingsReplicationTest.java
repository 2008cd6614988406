package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests replication among two sentinels, two nodes and a proxy over a simulated lossy network. */
class SettingsReplicationTest {
  private record Frame(int from, int to, byte[] bytes) {}

  private static final int PROCESSES = 5;
  private static final List<Endpoint> SENTINELS = List.of(endpoint(0), endpoint(1));

  private final Deque<Frame> network = new ArrayDeque<>();
  private final List<SettingsReplication> processes = new ArrayList<>();
  private final List<Map<String, String>> known = new ArrayList<>();
  private final Set<Integer> cut = new HashSet<>();

  SettingsReplicationTest() {
    for (int i = 0; i < PROCESSES; i++) {
      int self = i;
      known.add(Map.of());
      SettingsReplication exchange =
          new SettingsReplication(
              ControlFrames.USERS,
              Runnable::run,
              (to, bytes) -> network.add(new Frame(self, to.port(), bytes)));
      exchange.join(
          SENTINELS.stream().filter(other -> !other.equals(endpoint(self))).toList(),
          LwwStore.NONE);
      exchange.subscribe(rules -> known.set(self, rules));
      processes.add(exchange);
    }
  }

  /** A client that changes a user twice must not meet the first change again. */
  @Test
  void whatIsOutdatedIsNotHandedOver() {
    Deque<Runnable> later = new ArrayDeque<>();
    List<Map<String, String>> heard = new ArrayList<>();
    processes.getFirst().subscribe(later::add, heard::add);
    processes.getFirst().publish("ann", "on +get");
    processes.getFirst().publish("ann", "on");
    processes.getFirst().publish("ann", "on");
    later.forEach(Runnable::run);
    assertThat(heard).containsExactly(Map.of("ann", "on"));
  }

  private static Endpoint endpoint(int process) {
    return new Endpoint("10.0.0.1", process);
  }

  private void settle() {
    for (int frames = 0; !network.isEmpty(); frames++) {
      assertThat(frames).as("they come to an end").isLessThan(10_000);
      Frame frame = network.remove();
      if (!cut.contains(frame.from) && !cut.contains(frame.to)) {
        WireReader in = new WireReader(frame.bytes);
        assertThat(in.readByte()).isEqualTo(ControlFrames.USERS);
        processes.get(frame.to).onFrame(endpoint(frame.from), in);
      }
    }
  }

  private void compare() {
    processes.forEach(SettingsReplication::compare);
    settle();
  }

  @Test
  void aChangeReachesEverybodyAtOnce() {
    compare();
    processes.get(3).publish("anna", "on nopass ~* &* +@all");
    settle();
    assertThat(known).containsOnly(Map.of("anna", "on nopass ~* &* +@all"));
    processes.get(4).publish("anna", "deleted");
    settle();
    assertThat(known).containsOnly(Map.of("anna", "deleted"));
  }

  @Test
  void whoeverWasAwayCatchesUp() {
    compare();
    cut.add(0);
    cut.add(3);
    processes.get(2).publish("anna", "on");
    processes.get(3).publish("bert", "off");
    settle();
    assertThat(known.get(4)).containsOnlyKeys("anna");
    cut.clear();
    compare();
    compare();
    assertThat(known).containsOnly(Map.of("anna", "on", "bert", "off"));
  }

  @Test
  void changesAtTheSameMomentEndInTheSameUsers() {
    Random random = new Random(7);
    for (int round = 0; round < 50; round++) {
      for (int i = 0; i < 4; i++) {
        processes
            .get(random.nextInt(PROCESSES))
            .publish("u" + random.nextInt(3), "on >" + round + i);
      }
      if (random.nextBoolean()) {
        network.clear();
      }
      settle();
    }
    compare();
    compare();
    assertThat(known).containsOnly(known.getFirst());
    assertThat(known.getFirst()).hasSize(3);
  }
}
