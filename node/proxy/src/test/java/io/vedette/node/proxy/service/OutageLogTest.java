package io.vedette.node.proxy.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutageLogTest {
  @Test
  void theStartAndTheEndAreLoggedOnce() {
    List<String> lines = new ArrayList<>();
    OutageLog log = new OutageLog(lines::add);
    log.update(Optional.empty());
    for (int i = 2; i <= 4; i++) {
      log.update(
          Optional.of(
              new Outage(
                  List.of("p"),
                  7,
                  i * 1_000,
                  List.of("shard-0"),
                  i,
                  0,
                  "CLUSTERDOWN no master",
                  false)));
    }
    log.update(Optional.empty());
    log.update(Optional.empty());
    assertThat(lines)
        .containsExactly(
            "Clients are not served: 2 commands failed within 2.0 s at p, for shard-0; CLUSTERDOWN no master",
            "The outage has ended: 4 commands failed within 4.0 s at p");
  }
}
