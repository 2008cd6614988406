package io.vedette.node.subsystem.control.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import org.junit.jupiter.api.Test;

class SiteGuardTest {
  private final SiteGuard guard = new SiteGuard();

  @Test
  void aLagLimitCountsFromTheArchivedTime() {
    assertThat(guard.writeRefusal(0)).isNull();
    guard.setMaxLagSeconds(10);
    assertThat(guard.writeRefusal(0)).as("before the first report").isNotNull();

    guard.onArchived(3_000, 100_000);
    assertThat(guard.writeRefusal(107_000)).isNull();
    assertThat(guard.writeRefusal(107_001)).isNotNull();
  }

  @Test
  void aPromotedSiteAcceptsWritesUntilItsOwnArchiveIsOverdue() {
    guard.setMaxLagSeconds(10);
    guard.follow(SiteState.NEW_STANDBY, 0);
    assertThat(guard.readRefusal()).isNotNull();
    assertThat(guard.writeRefusal(0)).isSameAs(SiteRole.SYNCING.writeRefusal());

    SiteState promoted =
        SiteState.NEW_STANDBY.in(SiteRole.PROMOTING).in(SiteRole.PRIMARY, 1, 40_000);
    guard.follow(promoted, 50_000);
    assertThat(guard.readRefusal()).isNull();
    assertThat(guard.writeRefusal(60_000)).isNull();
    guard.follow(promoted, 60_000);
    assertThat(guard.writeRefusal(60_001)).as("a repeated topology renews nothing").isNotNull();
  }
}
