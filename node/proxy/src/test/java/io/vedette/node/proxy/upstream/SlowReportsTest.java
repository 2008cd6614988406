package io.vedette.node.proxy.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.SlowLogRules;
import io.vedette.store.client.SlowReport;
import io.vedette.store.client.WaitCause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a proxy reports to a master about slow commands. */
class SlowReportsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();
  private ProxyHarness.FakeLink master;

  @BeforeEach
  void sendARead() {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    proxy.advance(5);
    client.send("GET a");
    proxy.accept();
    master = proxy.link(0);
    assertThat(master.received()).isEqualTo("GET a");
    answerHandshake("$12\r\n10000 32 128\r\n");
  }

  @Test
  void unreportedCommandsDoNotUseUpTheRateLimit() {
    master.reply("+1");
    proxy.core.setSlowLogRules(new SlowLogRules(0, 32, 128));
    for (int i = 0; i < 128; i++) {
      client.send("GET vedette:ready{1}");
      assertThat(master.received()).doesNotContain("SLOW");
      master.reply("+1");
    }
    nextBatch();
    master.reply("+1");
    assertThat(nextBatch()).startsWith("VEDETTE SLOW ");
  }

  @Test
  void aReportTravelsWithTheNextBatchAndItsReplyIsDropped() {
    proxy.advance(20);
    master.reply("+1");
    assertThat(master.received()).isEmpty();
    assertThat(nextBatch())
        .startsWith("VEDETTE SLOW 0 20000 0 0 MASTER ")
        .endsWith(" 2 GET a, GET next");
    master.reply("+OK", "+2");
    assertThat(client.replies()).isEqualTo("+1|+2");
    assertThat(nextBatch()).isEqualTo("GET next");
  }

  @Test
  void theWaitForMemoryIsMeasured() {
    client.postponed = new ArrayList<>();
    master.reply("+" + "v".repeat(1 << 20));
    proxy.advance(30);
    client.postponed.getFirst().run();
    proxy.iterate();
    assertThat(master.received()).isEqualTo("GET a");
    master.reply("+1");
    assertThat(nextBatch()).startsWith("VEDETTE SLOW 0 30000 0 30000 ");
  }

  @Test
  void theRateLimitAdmitsOnlyAMuchSlowerCommand() {
    master.reply("+1");
    proxy.core.setSlowLogRules(new SlowLogRules(0, 32, 128));
    int reports = 0;
    for (int i = 0; i < 200; i++) {
      if (nextBatch().contains("SLOW")) {
        reports++;
        master.reply("+OK");
      }
      master.reply("+1");
    }
    assertThat(reports).isEqualTo(128);
    nextBatch();
    proxy.advance(5);
    master.reply("+1");
    assertThat(nextBatch()).startsWith("VEDETTE SLOW 0 5000 ");
  }

  @Test
  void theReportOfAStallNamesTheUserAndOutlastsThoseOfShorterWaits() {
    proxy.advance(1_000);
    master.reply("+1");
    byte[][] get = {ReplyBytes.ascii("GET")};
    SlowReport wait = new SlowReport(9, 0, 0, WaitCause.MASTER, "", "", "", List.<byte[][]>of(get));
    for (int i = 0; i < 200; i++) {
      proxy.core.shard(0).slowReports().add(wait, proxy.core.nowMs());
    }
    assertThat(nextBatch()).contains(" 2 VEDETTE-USER default 2 GET a, ");
  }

  private String nextBatch() {
    client.send("GET next");
    return master.received();
  }

  private void answerHandshake(String lastReply) {
    for (int left = master.upstream.writeSetup(new ReplyBuffer()); left > 0; left--) {
      byte[] reply = ReplyBytes.ascii(left == 1 ? lastReply : "+OK\r\n");
      assertThat(master.upstream.onSetupReply(reply, 0, reply.length)).isTrue();
    }
  }
}
