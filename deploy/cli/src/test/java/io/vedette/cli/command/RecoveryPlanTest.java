package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Address;
import io.vedette.cluster.view.RecoveryClient.Survey;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.RecoveryView.BlockedShard;
import io.vedette.protocol.health.RecoveryView.Holding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveryPlanTest {
  private static final Holding LOST = new Holding("node-1", "stopped", true, 2, 900, 0);
  private static final Holding BEHIND = new Holding("node-2", "running", true, 2, 700, 0);
  private static final Holding EMPTY = new Holding("node-3", "running", true, 0, 0, 0);

  @Test
  void promotesTheNewestRunningCopyAndStatesTheCostOfEachChoice() {
    RecoveryPlan plan = new RecoveryPlan(survey(false, LOST, BEHIND, EMPTY), Map.of());

    assertThat(requests(plan)).containsExactly("PROMOTE shard-0 node-2 node-1");
    assertThat(plan.text())
        .contains("Promoting node-2 loses 200 bytes", "Promoting node-3 loses ALL data");
  }

  @Test
  void theOperatorCanChooseAnyRunningCopy() {
    Survey survey = survey(false, LOST, BEHIND, EMPTY);

    assertThat(requests(new RecoveryPlan(survey, Map.of("shard-0", "node-3"))))
        .containsExactly("PROMOTE shard-0 node-3 node-1");
    assertThatThrownBy(() -> new RecoveryPlan(survey, Map.of("shard-0", "node-1")))
        .hasMessageContaining("node-1 has no running copy");
    assertThatThrownBy(() -> new RecoveryPlan(survey, Map.of("shard-1", "node-2")))
        .hasMessageContaining("shard-1 is not a shard that waits");
  }

  @Test
  void waitsForACopyThatIsLoading() {
    Holding loading = new Holding("node-2", "loading", true, 0, 0, 0);
    RecoveryPlan plan = new RecoveryPlan(survey(false, LOST, loading, EMPTY), Map.of());

    assertThat(plan.steps()).isEmpty();
    assertThat(plan.isBlocked()).isTrue();
  }

  @Test
  void forgetsTheLostReplicasOfALoneMaster() {
    Holding silent = new Holding("node-3", "unreachable", true, 2, 700, 0);
    RecoveryPlan plan = new RecoveryPlan(survey(true, LOST, BEHIND, silent), Map.of());

    assertThat(requests(plan)).containsExactly("FORGET node-1 node-3");
  }

  @Test
  void replacesAMasterThatAProxyCannotReach() {
    Holding master = new Holding("node-1", "running", true, 2, 900, 0);
    Survey survey = survey(new BlockedShard("shard-0", true, "node-1", List.of(master, BEHIND)));
    RecoveryPlan plan = new RecoveryPlan(survey, Map.of());
    assertThat(requests(plan)).containsExactly("PROMOTE shard-0 node-2");
    assertThat(plan.text()).contains("Promoting node-2 loses 200 bytes");
  }

  @Test
  void reportsTheBytesLostWithAReplacedDirectory() {
    Holding emptied = new Holding("node-1", "running", true, 0, 0, 900);
    Holding excluded = new Holding("node-2", "running", false, 2, 700, 0);
    assertThat(new RecoveryPlan(survey(false, emptied, excluded), Map.of()).text())
        .contains(
            "Promoting node-2 loses 200 bytes that the previous directory of node-1 had",
            "while it was out of sync");
  }

  @Test
  void asksToStopTheNodesThatMayOnlyBeCutOff() {
    Holding silent = new Holding("node-4", "unreachable", true, 2, 700, 0);
    assertThat(new RecoveryPlan(survey(false, LOST, silent, EMPTY), Map.of()).text())
        .contains("these nodes are stopped: node-4.");
    assertThat(new RecoveryPlan(survey(false, LOST, silent), Map.of()).text())
        .contains("these nodes are stopped: node-4.");
    assertThat(new RecoveryPlan(survey(false, LOST, BEHIND), Map.of()).text())
        .doesNotContain("are stopped");
  }

  @Test
  void doesNotForgetReplicasThatRun() {
    RecoveryPlan plan = new RecoveryPlan(survey(true, BEHIND, EMPTY), Map.of());
    assertThat(plan.steps()).isEmpty();
    assertThat(plan.isBlocked()).isTrue();
  }

  @Test
  void anOpenLossReportIsShownWithTheCommandThatClearsIt() {
    String loss = "shard-0: node-2 was promoted";
    RecoveryView recovery = new RecoveryView(List.of(), List.of(loss), List.of(), "", List.of());
    RecoveryPlan plan =
        new RecoveryPlan(
            new Survey(List.of(), new Address("db1", 26379), true, true, recovery), Map.of());
    assertThat(plan.text()).contains("data loss: " + loss);
    assertThat(plan.conclusion()).contains("--acknowledge").doesNotContain("Nothing needs");
    assertThat(plan.isBlocked()).isFalse();
  }

  @Test
  void aHungDiskIsAProblemThatNoStepSolves() {
    String problem = "shard-0: the disk of node-1 is full, fails or hangs";
    RecoveryView recovery =
        new RecoveryView(
            List.of(ProblemCode.UNCLASSIFIED.of("shard-0", problem)),
            List.of(),
            List.of(),
            "",
            List.of());
    RecoveryPlan plan =
        new RecoveryPlan(
            new Survey(List.of(), new Address("db1", 26379), true, true, recovery), Map.of());
    assertThat(plan.text()).contains(problem);
    assertThat(plan.isBlocked()).isTrue();
  }

  private static List<String> requests(RecoveryPlan plan) {
    return plan.steps().stream().map(step -> String.join(" ", step.arguments())).toList();
  }

  private static Survey survey(boolean hasMaster, Holding... copies) {
    return survey(new BlockedShard("shard-0", hasMaster, "", List.of(copies)));
  }

  private static Survey survey(BlockedShard shard) {
    RecoveryView recovery = new RecoveryView(List.of(), List.of(), List.of(shard), "", List.of());
    return new Survey(List.of(), new Address("db1", 26379), true, true, recovery);
  }
}
