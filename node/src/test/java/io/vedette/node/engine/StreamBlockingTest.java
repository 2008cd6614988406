package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.store.command.ProxySocket;
import org.junit.jupiter.api.Test;

/** Tests blocking stream reads on a shard. */
class StreamBlockingTest {
  private final ShardRig rig = new ShardRig(DebugAccess.YES);
  private final ShardRig.Connection first = rig.connect();
  private final ShardRig.Connection second = rig.connect();
  private final ShardRig.Connection writer = rig.connect();

  @Test
  void deliversAnEntryToAllBlockedClients() {
    writer.send("XADD s 1-1 f old");
    assertThat(first.send("XREAD BLOCK 0 STREAMS s $")).isEmpty();
    assertThat(second.send("XREAD BLOCK 0 STREAMS none s 0 1-1")).isEmpty();
    writer.send("XADD s 2-0 f v");
    String entry = "*1 *2 $1 s *1 *2 $3 2-0 *2 $1 f $1 v";
    assertThat(first.take()).isEqualTo(entry);
    assertThat(second.take()).isEqualTo(entry);
    assertThat(rig.blocking.clients().size()).isZero();
  }

  @Test
  void reportsResolvedDollarIdsToAProxy() {
    ProxySocket proxy = new ProxySocket("p");
    first.client.session().proxy(proxy);
    writer.send("XADD s 5-0 f v");
    proxy.markNextBlockable(1);
    assertThat(first.send("XREAD BLOCK 0 STREAMS s t u $ 9 $")).isEqualTo("+WAITING 7 5-0 9 0-0");
    proxy.markNextBlockable(2);
    assertThat(first.send("XREAD BLOCK 0 STREAMS s 5-0")).isEqualTo("+WAITING");
  }

  @Test
  void dollarIdWaitsForEntriesAddedAfterTheCall() {
    writer.send("XADD s 5-0 f v");
    first.send("XREAD BLOCK 0 COUNT 1 STREAMS s other $ $");
    writer.send("XDEL s 5-0");
    writer.send("XTRIM s MAXLEN 0");
    assertThat(first.take()).isEmpty();
    writer.send("MULTI");
    writer.send("XADD s 6-0 f v");
    writer.send("XADD s 7-0 f v");
    writer.send("EXEC");
    assertThat(first.take()).isEqualTo("*1 *2 $1 s *1 *2 $3 6-0 *2 $1 f $1 v");
  }

  @Test
  void xreadIsNotWokenByAKeyOfTheWrongTypeOrADeletedEntry() {
    first.send("XREAD BLOCK 0 STREAMS s 10");
    writer.send("SET s v");
    writer.send("DEL s");
    writer.send("XADD s 9-0 f v");
    writer.send("MULTI");
    writer.send("XADD s 11-0 f v");
    writer.send("XDEL s 11-0");
    writer.send("EXEC");
    assertThat(first.take()).isEmpty();
    writer.send("XADD s 12-0 f v");
    assertThat(first.take()).isEqualTo("*1 *2 $1 s *1 *2 $4 12-0 *2 $1 f $1 v");
  }

  @Test
  void doesNotBlockIfEntriesExistOrInATransaction() {
    writer.send("XADD s 1-0 f v");
    assertThat(first.send("XREAD BLOCK 0 STREAMS s 0"))
        .isEqualTo("*1 *2 $1 s *1 *2 $3 1-0 *2 $1 f $1 v");
    first.send("MULTI");
    first.send("XREAD BLOCK 0 STREAMS s $");
    assertThat(first.send("EXEC")).isEqualTo("*1 *-1");
  }

  @Test
  void doesNotReplicateXread() {
    first.send("XREAD BLOCK 0 STREAMS s $");
    long offset = rig.log.offset();
    writer.send("XADD s 3-3 f v");
    assertThat(first.take()).isNotEmpty();
    assertThat(rig.logged(offset)).endsWith("*5 $4 XADD $1 s $3 3-3 $1 f $1 v");
  }

  @Test
  void xreadWithPlusBlocksOnAnEmptyStreamThenReturnsTheLastEntry() {
    assertThat(first.send("XREAD BLOCK 0 STREAMS s +")).isEmpty();
    assertThat(second.send("XREAD BLOCK 0 COUNT 5 STREAMS other s $ +")).isEmpty();
    writer.send("MULTI");
    writer.send("XADD s 1-0 f v");
    writer.send("XADD s 2-0 f v");
    writer.send("EXEC");
    String last = "*1 *2 $1 s *1 *2 $3 2-0 *2 $1 f $1 v";
    assertThat(first.take()).isEqualTo(last);
    assertThat(second.take()).isEqualTo(last);
    first.send("MULTI");
    first.send("XREAD BLOCK 0 STREAMS s +");
    first.send("XREAD BLOCK 0 STREAMS other +");
    assertThat(first.send("EXEC")).isEqualTo("*2 " + last + " *-1");
  }
}
