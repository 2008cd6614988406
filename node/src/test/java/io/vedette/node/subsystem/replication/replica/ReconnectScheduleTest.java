package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReconnectScheduleTest {
  private final ReconnectSchedule retries = new ReconnectSchedule();

  @Test
  void aNewMasterIsRetriedSoonerThanOneThatWasLost() {
    retries.onNewMaster();
    assertThat(LongStream.range(0, 5).map(retries::scheduleNext))
        .containsExactly(10L, 20L, 40L, 50L, 50L);

    retries.onNewMaster();
    retries.onLinkUp();
    assertThat(retries.scheduleNext(0)).isEqualTo(50);
  }
}
