package io.vedette.node.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServingLogTest {
  private static final Refusal NO_LEASE = Refusal.of(ErrorCode.READONLY, "no lease");

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final List<String> lines = new ArrayList<>();
  private final ServingLog log = new ServingLog("shard-0", rig.copy, lines::add);

  @Test
  void aLongRefusalIsLoggedOnceButNotTheStartOrAHandover() {
    run(NO_LEASE, 3_000);
    run(null, 100);
    run(NO_LEASE, 500);
    run(null, 100);
    assertThat(lines).isEmpty();
    run(NO_LEASE, 3_000);
    run(null, 3_000);
    assertThat(lines)
        .containsExactly(
            "shard-0 has stopped accepting writes: no lease",
            "shard-0 accepts writes again after 3.0 s");
  }

  private void run(Refusal refusal, int durationMs) {
    rig.state.publishRefusal = refusal;
    for (int ms = 0; ms < durationMs; ms += 100) {
      log.tick();
      rig.nowMs += 100;
    }
  }
}
