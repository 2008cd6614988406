package io.vedette.node.subsystem.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.stats.RecordedStats;
import io.vedette.runtime.config.InvalidValueException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the invalidation messages that tracking clients receive. */
class CacheInvalidationTest {
  private static final String OF_K = ">2 $10 invalidate *1 $1 k";

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection reader = rig.connect();
  private final ShardRig.Connection writer = rig.connect();

  @BeforeEach
  void speakResp3() {
    reader.send("HELLO 3");
  }

  private void reads(String... lines) {
    Arrays.stream(lines).forEach(reader::send);
  }

  private String heardAfter(String line) {
    writer.send(line);
    return reader.take();
  }

  @Test
  void aKeyIsInvalidatedOnceUntilItIsReadAgain() {
    reads("CLIENT TRACKING ON", "GET k");
    assertThat(heardAfter("SET k 1")).isEqualTo(OF_K);
    assertThat(heardAfter("SET k 2")).isEmpty();
    reads("GET k");
    assertThat(reader.send("SET k 3")).isEqualTo("+OK " + OF_K);
  }

  @Test
  void noLoopSkipsTheWriter() {
    reads("CLIENT TRACKING ON NOLOOP", "GET k");
    assertThat(reader.send("SET k 3")).isEqualTo("+OK");
    reads("GET k");
    assertThat(heardAfter("SET k 1")).isEqualTo(OF_K);
  }

  @Test
  void anUnblockedCommandRepliesBeforeItsInvalidation() {
    writer.send("RPUSH k a");
    reads("CLIENT TRACKING ON", "LRANGE k 0 -1", "BLMOVE source k LEFT LEFT 0");
    assertThat(heardAfter("RPUSH source b")).isEqualTo("$1 b " + OF_K);
  }

  @Test
  void noLoopDoesNotHideTheWriteOfAnUnblockedClient() {
    reads("CLIENT TRACKING ON NOLOOP", "LRANGE k 0 -1");
    writer.send("BLMOVE source k LEFT LEFT 0");
    assertThat(reader.send("RPUSH source b")).isEqualTo(":1 " + OF_K);
  }

  @Test
  void expiryAndFlushingInvalidateKeys() {
    reads("CLIENT TRACKING ON");
    writer.send("SET k 1 PX 10");
    reads("GET k");
    rig.nowMs += 11;
    rig.tick();
    assertThat(reader.take()).isEqualTo(OF_K);
    assertThat(heardAfter("FLUSHALL")).isEqualTo(">2 $10 invalidate _");
    assertThat(heardAfter("SWAPDB 0 1")).isEqualTo(">2 $10 invalidate _");
  }

  @Test
  void clientCachingAppliesToTheNextCommandOrTransaction() {
    reads("CLIENT TRACKING ON OPTIN", "GET k");
    assertThat(heardAfter("SET k 1")).isEmpty();
    reads("CLIENT CACHING YES", "GET l", "GET k");
    assertThat(heardAfter("SET k 1")).isEmpty();
    reads("CLIENT CACHING YES", "MULTI", "GET l", "GET k", "EXEC");
    assertThat(heardAfter("SET k 1")).isEqualTo(OF_K);
  }

  /** The redirect target's connection is still open, because its last reply is not sent yet. */
  @Test
  void quitOfTheRedirectTargetCausesTrackingRedirBroken() {
    ShardRig.Connection ear = rig.connect();
    ear.closesLate = true;
    reads("CLIENT TRACKING ON REDIRECT 3", "GET k");
    assertThat(ear.send("QUIT")).isEqualTo("+OK");
    assertThat(heardAfter("SET k 1")).isEqualTo(">2 $21 tracking-redir-broken :3");
  }

  @Test
  void aClientIsNotifiedOfItsBrokenRedirect() {
    ShardRig.Connection ear = rig.connect();
    ear.send("SUBSCRIBE __redis__:invalidate");
    reads("CLIENT TRACKING ON REDIRECT 3", "GET k", "GET l");
    assertThat(heardAfter("SET k 1")).isEmpty();
    assertThat(ear.take()).isEqualTo("*3 $7 message $20 __redis__:invalidate *1 $1 k");
    ear.close();
    assertThat(heardAfter("SET l 1")).isEqualTo(">2 $21 tracking-redir-broken :3");
    assertThat(reader.send("CLIENT INFO")).contains(" flags=tR ").contains(" redir=3 ");
  }

  @Test
  void excessTrackedKeysAreInvalidated() throws InvalidValueException {
    rig.config.change(List.of("tracking-table-max-keys", "3"), false);
    reads("CLIENT TRACKING ON", "MGET a b c");
    assertThat(reader.send("GET d")).startsWith("_ >2 $10 invalidate *1 $1 ");
    assertThat(trackedKeys()).isEqualTo(3L);
  }

  @Test
  void noKeyStaysTrackedAfterTrackingOffAndAWrite() {
    reads("CLIENT TRACKING ON", "GET k", "CLIENT TRACKING OFF");
    assertThat(heardAfter("SET k 1")).isEmpty();
    assertThat(trackedKeys()).isEqualTo(0L);
  }

  private Object trackedKeys() {
    RecordedStats told = new RecordedStats();
    rig.tracking.report(told);
    return told.stats.get("tracking_total_keys");
  }

  @Test
  void aFlushIsReportedOnceHoweverOftenTrackingWasTurnedOn() {
    writer.send("CLIENT TRACKING ON");
    reads("CLIENT TRACKING ON", "CLIENT TRACKING OFF", "CLIENT TRACKING ON");

    assertThat(heardAfter("FLUSHDB")).isEqualTo(">2 $10 invalidate _");
  }
}
