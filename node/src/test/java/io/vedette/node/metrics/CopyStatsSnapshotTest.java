package io.vedette.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.stats.SlowCommand;
import io.vedette.store.client.WaitCause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyStatsSnapshotTest {
  @Test
  void shorterCommandsAndWaitsDoNotHideTheLatestStalls() {
    List<SlowCommand> latestFirst = new ArrayList<>();
    for (int id = 0; id < 50; id++) {
      long tookMicros = id < 30 ? 20_000 : 7_000_000;
      WaitCause cause = id >= 30 && id < 40 ? WaitCause.MASTER : null;
      latestFirst.add(new SlowCommand(id, 0, tookMicros, new byte[0][], "", "", cause));
    }
    CopyStatsSnapshot snapshot = new CopyStatsSnapshot("shard-0");
    snapshot.slow(latestFirst);
    assertThat(snapshot.slowCommands())
        .extracting(SlowCommand::id)
        .hasSize(23)
        .endsWith(19L, 40L, 41L, 42L);
  }
}
