package io.vedette.sentinel.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import io.vedette.sentinel.placement.Resharding;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteChangesTest {
  private final HealthMonitor monitor =
      new HealthMonitor(
          TopologyAcceptorTest.CONFIG,
          new VoteLedger(LedgerState.EMPTY),
          new LeaseGrants(0, 1_000),
          0);
  private final SiteChanges changes =
      new SiteChanges(new Resharding(monitor), monitor.journalLatency());

  @ParameterizedTest
  @CsvSource({"PLANNED, false", "COPYING, true", "DROPPING, true"})
  void anAbandonedMigrationHidesKeysOnlyIfItHasStarted(SlotMove.Phase phase, boolean hidesKeys) {
    Topology copying = ReshardRequestsTest.copying(new TopologyVersion(1, 1));
    Topology base = copying.with(List.of(copying.moves().getFirst().in(phase)));
    changes.request(SiteChange.of(base, base.site()), 0);

    Topology next = changes.next(base, 2, 0).orElseThrow();

    assertThat(next.moves()).isEmpty();
    assertThat(next.hasMoved()).isEqualTo(hidesKeys);
  }
}
