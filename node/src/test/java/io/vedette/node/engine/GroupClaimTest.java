package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code XREADGROUP ... CLAIM}. Expected replies are those of Redis 8.8. */
class GroupClaimTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void deliverThreeOfFourEntries() {
    for (int i = 1; i <= 4; i++) {
      client.send("XADD s " + i + "-1 f v");
    }
    client.send("XGROUP CREATE s g 0");
    client.send("XREADGROUP GROUP g a COUNT 3 STREAMS s >");
  }

  private static String entry(String id, long idleMs, int deliveries) {
    return " *4 $3 " + id + " *2 $1 f $1 v :" + idleMs + " :" + deliveries;
  }

  @Test
  void theLongestIdleEntriesComeFirstAndNewOnesLast() {
    client.send("XCLAIM s g a 0 3-1 IDLE 5000 JUSTID");
    client.send("XDEL s 2-1");
    rig.nowMs += 30;
    long offset = rig.log.offset();
    assertThat(client.send("XREADGROUP GROUP g b CLAIM 30 STREAMS s >"))
        .isEqualTo(
            "*1 *2 $1 s *3" + entry("3-1", 5030, 1) + entry("1-1", 30, 1) + entry("4-1", 0, 0));
    assertThat(rig.logged(offset))
        .contains("XCLAIM $1 s $1 g $1 b $1 0 $3 3-1")
        .doesNotContain("XREADGROUP");
    assertThat(client.send("XPENDING s g 1 1 1")).isEqualTo("*1 *4 $3 1-1 $1 b :0 :2");
    assertThat(client.send("XREADGROUP GROUP g c CLAIM 30 STREAMS s >")).isEqualTo("*-1");
  }

  @Test
  void nothingIsClaimedIfOneStreamIsReadFromItsHistory() {
    client.send("XGROUP CREATE t g 0 MKSTREAM");

    assertThat(client.send("XREADGROUP GROUP g b CLAIM 0 STREAMS t s 0 >"))
        .isEqualTo("*2 *2 $1 t *0 *2 $1 s *1 *2 $3 4-1 *2 $1 f $1 v");
  }

  @Test
  void theCountCoversClaimedAndNewEntries() {
    assertThat(client.send("XREADGROUP GROUP g b COUNT 1 CLAIM 0 STREAMS s >"))
        .isEqualTo("*1 *2 $1 s *1" + entry("1-1", 0, 1));
  }

  @Test
  void aBlockedConsumerIsWokenWhenAnEntryBecomesIdle() {
    client.send("XREADGROUP GROUP g a STREAMS s >");
    assertThat(client.send("XREADGROUP GROUP g b COUNT 1 BLOCK 0 CLAIM 500 STREAMS s >")).isEmpty();
    rig.nowMs += 400;
    rig.tick();
    assertThat(client.take()).isEmpty();
    rig.nowMs += 100;
    rig.tick();
    assertThat(client.take()).endsWith(entry("1-1", 500, 1));
  }
}
