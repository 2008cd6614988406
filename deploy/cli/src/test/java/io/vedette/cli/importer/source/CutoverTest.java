package io.vedette.cli.importer.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class CutoverTest {
  private static final Address TARGET = Address.local(7000);

  private final List<String> log = new ArrayList<>();
  private final FakeMaster first = new FakeMaster();
  private final FakeMaster second = new FakeMaster();
  private final FakeMaster replica = new FakeMaster();
  private long nowMs;
  private final Cutover cutover =
      new Cutover(
          List.of(
              new Cutover.Master(Address.local(1), first),
              new Cutover.Master(Address.local(2), second)),
          List.of(new Cutover.Master(Address.local(3), replica)),
          () -> nowMs,
          log::add);

  private static final class FakeMaster implements CommandChannel {
    static final Map<String, String> ORIGINAL =
        Map.of("min-replicas-to-write", "2", "min-replicas-max-lag", "0");

    final Map<String, String> settings = new HashMap<>(ORIGINAL);
    boolean isPaused;
    boolean isInMulti;
    String role = "master";
    String history = "master_replid:a";
    Map<String, String> saved = Map.of();
    String denied = "nothing";

    /** Runs after each command has taken effect. */
    Consumer<String> afterCommand = _ -> {};

    @Override
    public List<Reply> ask(int database, List<List<String>> commands) {
      return commands.stream().map(this::execute).toList();
    }

    private Reply execute(List<String> command) {
      String text = String.join(" ", command);
      if (text.startsWith(denied)) {
        return new Reply.Failure("NOPERM");
      }
      isInMulti = text.equals("MULTI") || isInMulti && !text.equals("DISCARD");
      if (text.startsWith("CONFIG GET")) {
        String name = command.get(2);
        return new Reply.Many(List.of(new Reply.Text(name), new Reply.Text(settings.get(name))));
      } else if (text.startsWith("CONFIG SET")) {
        settings.put(command.get(2), command.get(3));
      } else if (text.equals("CONFIG REWRITE")) {
        saved = Map.copyOf(settings);
      } else if (text.startsWith("CLIENT") && !isInMulti) {
        isPaused = command.get(1).equals("PAUSE");
      }
      afterCommand.accept(text);
      return new Reply.Text(text.startsWith("INFO") ? "role:" + role + "\r\n" + history : "OK");
    }
  }

  CutoverTest() {
    replica.role = "slave";
  }

  private void assertSourceUnchanged() {
    for (FakeMaster master : List.of(first, second, replica)) {
      assertThat(master.settings).isEqualTo(FakeMaster.ORIGINAL);
      assertThat(master.isPaused).isFalse();
    }
  }

  @Test
  void aCompleteCutoverSurvivesTheShutdownHook() {
    assertThat(cutover.run(() -> first.isPaused && second.isPaused, () -> {}, TARGET)).isTrue();
    cutover.abort();
    assertThat(second.settings)
        .isEqualTo(Map.of("min-replicas-to-write", "1000000", "min-replicas-max-lag", "10"));
    assertThat(second.isPaused).isFalse();
    assertThat(log)
        .hasSize(2)
        .allMatch(line -> line.contains("CONFIG SET min-replicas-to-write 2 on"));
  }

  @Test
  void theUndoCommandOfARepeatedSwitchAllowsWrites() {
    first.settings.put("min-replicas-to-write", "1000000");
    cutover.run(() -> true, () -> {}, TARGET);
    assertThat(log.getLast()).contains("min-replicas-to-write 0 on").doesNotContain("1000000");
  }

  @Test
  void missingPermissionsAreFoundWithoutPausing() {
    first.afterCommand = _ -> assertThat(first.isPaused).isFalse();
    cutover.checkPermissions();
    for (String command : List.of("CONFIG GET", "CONFIG SET", "CLIENT PAUSE", "CLIENT UNPAUSE")) {
      second.denied = command;
      assertThatThrownBy(cutover::checkPermissions).hasMessageContaining(command);
    }
    assertSourceUnchanged();
  }

  @Test
  void aFailureToDrainTheLastWritesIsUndone() {
    Runnable drain =
        () -> {
          assertThat(second.settings).containsEntry("min-replicas-to-write", "1000000");
          throw new ClusterException("connection failed");
        };
    assertThatThrownBy(() -> cutover.run(() -> true, drain, TARGET))
        .hasMessage("connection failed");
    assertSourceUnchanged();
  }

  @Test
  void waitsWhileTheReplicationLagShrinks() {
    long[] lagMs = {600_000};
    Cutover.awaitShortLag(() -> lagMs[0] = lagMs[0] * 9 / 10);
    assertThat(lagMs[0]).isBetween(1_800L, 2_000L);
  }

  @Test
  void aSteadyLagIsRefusedOnlyIfItDoesNotFitIntoThePause() {
    Cutover.awaitShortLag(() -> 5_000);
    assertThatThrownBy(() -> Cutover.awaitShortLag(() -> 20_000))
        .hasMessageContaining("20 s behind");
  }

  @Test
  void aFailedVerificationRollsBackTheCutover() {
    assertThat(cutover.run(() -> false, () -> {}, TARGET)).isFalse();
    assertSourceUnchanged();
  }

  @Test
  void aPauseThatTimesOutAtTheLastStepIsUndone() {
    second.afterCommand = text -> nowMs += text.endsWith("1000000") ? Cutover.PAUSE_MS : 0;
    assertThatThrownBy(() -> cutover.run(() -> true, () -> {}, TARGET))
        .hasMessageContaining("write pause");
    assertSourceUnchanged();
  }

  @Test
  void aCommandWhoseReplyIsLostIsUndone() {
    second.afterCommand =
        text -> {
          if (text.endsWith("1000000")) {
            throw new ClusterException("connection failed");
          }
        };
    assertThatThrownBy(() -> cutover.run(() -> true, () -> {}, TARGET))
        .hasMessage("connection failed");
    assertSourceUnchanged();
  }

  @Test
  void aSourceThatHasFailedOverIsNotSwitched() {
    second.role = "slave";
    assertThatThrownBy(() -> cutover.run(() -> true, () -> {}, TARGET))
        .hasMessageContaining("replica");
    assertSourceUnchanged();
  }

  @Test
  void anInterruptedCutoverLeavesTheSourceUnchanged() {
    BooleanSupplier interrupted =
        () -> {
          cutover.abort();
          return true;
        };
    assertThatThrownBy(() -> cutover.run(interrupted, () -> {}, TARGET))
        .hasMessageContaining("interrupted");
    assertSourceUnchanged();
  }

  @Test
  void aFailedUndoIsReportedAndTheOtherMastersAreRestored() {
    second.role = "slave";
    second.afterCommand = text -> first.denied = text.endsWith("1000000") ? "CONFIG" : first.denied;
    assertThatThrownBy(() -> cutover.run(() -> true, () -> {}, TARGET))
        .isInstanceOf(ClusterException.class);
    assertThat(second.settings).isEqualTo(FakeMaster.ORIGINAL);
    assertThat(log.getLast())
        .contains("may still reject writes", "min-replicas-to-write 2 on 127.0.0.1:1");
  }

  @Test
  void aReplicaThatIsPromotedDuringThePauseRejectsWrites() {
    assertThat(cutover.run(() -> replica.settings.containsValue("1000000"), () -> {}, TARGET))
        .isTrue();
    assertThat(log.getLast()).contains("min-replicas-to-write 2 on 127.0.0.1:3");
  }

  @Test
  void aReplicaThatIsAlreadyPromotedPreventsTheCutover() {
    replica.role = "master";
    replica.history = "master_replid:b\r\nmaster_replid2:a";
    assertThatThrownBy(() -> cutover.run(() -> true, () -> {}, TARGET))
        .hasMessageContaining("failed over");
    assertSourceUnchanged();
  }

  @Test
  void aReplicaThatCannotBeConfiguredIsReported() {
    replica.denied = "CONFIG";
    assertThat(cutover.run(() -> true, () -> {}, TARGET)).isTrue();
    assertThat(log.getFirst()).startsWith("warning: the replica at 127.0.0.1:3");
  }

  @Test
  void anUnrelatedServerAtAReplicasAddressIsNotChanged() {
    replica.history = "master_replid:b";
    assertThat(cutover.run(() -> true, () -> {}, TARGET)).isTrue();
    assertThat(replica.settings).isEqualTo(FakeMaster.ORIGINAL);
    assertThat(log.getFirst()).contains("not a copy of the source");
  }

  @Test
  void settingsThatAFailoverHasSavedAreRestoredInTheFile() {
    BooleanSupplier failOver =
        () -> {
          replica.role = "master";
          replica.saved = Map.copyOf(replica.settings);
          return false;
        };
    assertThat(cutover.run(failOver, () -> {}, TARGET)).isFalse();
    assertThat(replica.saved).isEqualTo(FakeMaster.ORIGINAL);
    assertThat(first.saved).isEmpty();
    assertThat(log.getFirst()).contains("CONFIG REWRITE");
  }
}
