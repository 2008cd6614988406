package io.vedette.node.proxy.local;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxySaveCommandsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  /** Expects a request at each master, and sends their replies. */
  private void answer(String request, String... replies) {
    proxy.accept();
    for (int shard = 0; shard < replies.length; shard++) {
      assertThat(proxy.link(shard).received()).endsWith(request);
      proxy.link(shard).reply(replies[shard]);
    }
    proxy.advance(60);
  }

  private void start(String command) {
    proxy.topology(topology(2, 1, 1));
    client.send(command);
    answer("LASTSAVE", ":100", ":200");
    answer("DBSIZE", ":0", ":0");
  }

  @Test
  void saveOutlastsEveryTimeoutAndWaitsForTheSlowestMaster() {
    start("SAVE");
    answer("VEDETTE SAVE 100", ":3", ":3");
    for (int i = 0; i < 1000; i++) {
      answer("VEDETTE SAVED 3", ":1", ":0");
    }
    assertThat(client.replies()).isEmpty();
    assertThat(proxy.client().send("LASTSAVE", "BGSAVE").replies())
        .isEqualTo(":100|-ERR Background save already in progress");
    answer("VEDETTE SAVED 3", ":1", ":1");
    assertThat(client.replies()).isEqualTo("+OK");
    client.send("LASTSAVE");
    answer("LASTSAVE", ":301", ":300");
    assertThat(client.replies()).isEqualTo(":300");
  }

  @Test
  void newMastersSaveAgainBeforeLastsaveChanges() {
    start("BGSAVE SCHEDULE");
    answer("VEDETTE SAVE 100", ":3", ":3");
    assertThat(client.replies()).isEqualTo("+Background saving started");
    proxy.topology(topology(2, 2, 2));
    proxy.advance(60);
    answer("VEDETTE SAVED 3", ":1", ":1");
    answer("LASTSAVE", ":250", ":250");
    answer("DBSIZE", ":0", ":0");
    answer("VEDETTE SAVE 100", ":9", ":9");
    assertThat(client.send("LASTSAVE").replies()).isEqualTo(":100");
  }

  @Test
  void aFailedSaveNamesItsShard() {
    start("SAVE");
    answer("VEDETTE SAVE 100", ":3", ":3");
    answer("VEDETTE SAVED 3", ":1", "-ERR No space left");
    assertThat(client.replies()).isEqualTo("-ERR cannot save shard-1: No space left");
  }

  @Test
  void syncOfSeveralShardsNamesTheBackupCommand() {
    proxy.topology(topology(2, 1, 1));
    assertThat(client.send("SYNC").replies()).startsWith("-ERR").contains("vedette backup");
  }

  private ProxyHarness.FakeLink startSync() {
    proxy.topology(topology(1, 1, 1));
    client.send("SYNC");
    answer("DBSIZE", ":0");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SYNC");
    return proxy.link(0);
  }

  @Test
  void aSnapshotIsReadOnlyAsFastAsTheClientReads() {
    ProxyHarness.FakeLink master = startSync();
    master.upstream.onReply(new byte[1 << 20], 0, 1 << 20);
    proxy.advance(1000);
    assertThat(master.isReading).isFalse();
    client.replies();
    proxy.advance(10);
    assertThat(master.isReading).isTrue();
    master.lose();
    assertThat(client.replies()).as("bytes after the snapshot").isEmpty();
    assertThat(client.closed).isTrue();
  }

  @Test
  void aBareSyncNeverBecomesAReplicaAndEndsWithItsClient() {
    ProxyHarness.FakeLink master = startSync();
    ReplyBuffer setup = new ReplyBuffer();
    master.upstream.writeSetup(setup);
    assertThat(setup.toByteArray()).isEqualTo(CommandText.of("REPLCONF", "rdb-only", "1"));
    client.leave();
    proxy.advance(10);
    assertThat(master.closed).isTrue();
  }

  @Test
  void aSnapshotThatStartsAfterAReshardIsRefused() {
    ProxyHarness.FakeLink master = startSync();
    proxy.topology(topology(2, 2, 1));
    master.reply("$5|REDIS");
    assertThat(client.replies()).contains("vedette backup").doesNotContain("REDIS");
  }

  @Test
  void syncNeedsReadAccessToAllData() {
    proxy.topology(topology(1, 1, 1));
    for (String rules : List.of("~tenant:*", "%W~*", "~* db=0", "(~* +get)")) {
      assertThat(
              client
                  .send("ACL SETUSER u reset on nopass +@all " + rules, "AUTH u x", "SYNC")
                  .replies())
          .startsWith("+OK|+OK|-NOPERM SYNC");
    }
    client.send("ACL SETUSER u reset on nopass +sync %R~*", "SYNC");
    answer("DBSIZE", ":0");
  }
}
