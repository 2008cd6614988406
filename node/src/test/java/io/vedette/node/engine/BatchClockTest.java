package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the time that the commands of a batch see when one of them is slow. */
class BatchClockTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void sortTakesLong() {
    rig.commands.after("sort", () -> rig.nowMs += 300);
  }

  @Test
  void aTtlCountsFromItsCommandNotFromTheStartOfTheBatch() {
    assertThat(client.sendRaw("SORT list\r\nSET lock me NX PX 200\r\n")).isEqualTo("*0 +OK");
    assertThat(client.send("PTTL lock")).isEqualTo(":200");
  }

  @Test
  void aTransactionHappensAtOneInstant() {
    client.sendRaw("MULTI\r\nSORT list\r\nSET lock me NX PX 200\r\nPTTL lock\r\n");
    assertThat(client.sendRaw("EXEC\r\nPTTL lock\r\n")).isEqualTo("*3 *0 +OK :200 :-2");
  }
}
