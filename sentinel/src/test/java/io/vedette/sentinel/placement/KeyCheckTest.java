package io.vedette.sentinel.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyCheckTest {
  private static final CopyLocation COPY =
      new CopyLocation("node-1", new Endpoint("host", 1), new Endpoint("host", 2));
  private static final List<Shard> SHARDS =
      List.of(new Shard("shard-0", SlotSet.even(0, 2), 1, "node-1", 1, List.of(COPY)));

  @Test
  void aMissingReportIsAProblemOnlyIfTheMasterIsTooOldToSendIt() {
    assertThat(KeyCheck.of(SHARDS, _ -> Optional.empty(), _ -> false))
        .isEqualTo(new KeyCheck(false, 0, ""));
    assertThat(KeyCheck.of(SHARDS, _ -> Optional.empty(), _ -> true))
        .isEqualTo(new KeyCheck(false, 0, "upgrade node-1, which must check shard-0"));
  }
}
