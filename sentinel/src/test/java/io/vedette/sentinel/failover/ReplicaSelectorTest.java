package io.vedette.sentinel.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaSelectorTest {
  private static FenceAck sealed(
      String node, boolean intact, long epoch, long offset, int priority) {
    ReplicationProgress progress =
        new ReplicationProgress("0".repeat(40), epoch, offset, 0, intact);
    Endpoint from = new Endpoint("h", 1);
    return new FenceAck(from, "shard-0", node, 1, 9, 9, CopyRole.REPLICA, progress, priority);
  }

  @ParameterizedTest
  @CsvSource({
    "true,1,100,100, true,1,200,100, b", // more data
    "true,2,100,100, true,1,200,100, a", // a later history beats a longer one
    "true,1,200,100, true,1,200,10, b", // priority breaks a tie
    "true,1,200,100, true,1,200,100, a", // then the name
    "true,1,201,100, true,1,200,1, a", // but only a tie
    "true,1,100,100, false,1,900,100, b", // data loaded from disk counts
    "true,1,900,100, false,2,100,100, b", // a later history on disk wins too
    "true,1,900,100, false,1,900,100, a", // an intact copy wins a tie
    "true,1,200,0, true,1,200,100, b", // priority 0 is never chosen
    "false,0,0,100, false,0,0,100, a", // all copies are empty, but one must win
  })
  void theCopyWithTheMostDataWins(
      boolean intactA,
      long epochA,
      long offsetA,
      int priorityA,
      boolean intactB,
      long epochB,
      long offsetB,
      int priorityB,
      String winner) {
    FenceAck a = sealed("a", intactA, epochA, offsetA, priorityA);
    FenceAck b = sealed("b", intactB, epochB, offsetB, priorityB);
    assertThat(ReplicaSelector.select(List.of(a, b))).map(FenceAck::node).contains(winner);
    assertThat(ReplicaSelector.select(List.of(b, a))).map(FenceAck::node).contains(winner);
  }

  @Test
  void selectsNoCopyIfAnIneligibleOneIsAhead() {
    FenceAck ahead = sealed("a", true, 1, 200, 0);
    FenceAck behind = sealed("b", true, 1, 199, 100);
    assertThat(ReplicaSelector.select(List.of(ahead, behind))).isEmpty();
    assertThat(ReplicaSelector.select(List.of())).isEmpty();
  }
}
