package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.client.ClientAccess;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CutRecorderTest {
  @Test
  void theCutsThatWaitForALaggingStreamCoverTheWholeLag() throws IOException {
    ArchiveFiles files = new ArchiveFiles(new MapStorage());
    ArchiveState state = new ArchiveState(files, new ArchiveHealth(_ -> {}), ClientAccess.OPEN);
    CutRecorder recorder = new CutRecorder(state, Optional.empty());
    List<ShardPosition> shards =
        Collections.nCopies(64, new ShardPosition("a", SlotSet.NONE, false, false, "id", 0));
    for (long timeMs = 0; timeMs <= 320_000; timeMs += 500) {
      recorder.add(new Cut(timeMs, shards));
    }

    List<Long> timesMs = recorder.pendingCuts().stream().map(Cut::timeMs).toList();
    assertThat(timesMs).hasSize(32).startsWith(0L).endsWith(320_000L);
    for (int i = 1; i < timesMs.size(); i++) {
      assertThat(timesMs.get(i) - timesMs.get(i - 1)).isLessThanOrEqualTo(22_000);
    }
  }
}
