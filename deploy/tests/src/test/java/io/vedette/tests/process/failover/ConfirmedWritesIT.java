package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static io.vedette.tests.process.Servers.call;
import static io.vedette.tests.process.Servers.connect;
import static io.vedette.tests.process.Servers.follow;
import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code confirm-writes}, under which an OK means that another process has the write. */
class ConfirmedWritesIT {
  private static final Reply OK = new Reply.Text("OK");
  private static final int WRITES = 200;

  private TestServer master;

  @BeforeEach
  void start() throws IOException {
    master = TestServer.start("confirmed-master", "--confirm-timeout-ms", "3600000");
  }

  @AfterEach
  void stop() {
    master.close();
  }

  @Test
  void aRedisReplicaHasEveryAcknowledgedWrite() throws IOException {
    try (RealRedis replica = RealRedis.start("confirmed-redis")) {
      follow(replica.address(), master.address());
      set("confirm-writes", "replica");
      for (int i = 0; i < WRITES; i++) {
        String value = Integer.toString(i);
        assertThat(call(master.address(), "SET", "key", value)).isEqualTo(OK);
        assertThat(call(replica.address(), "GET", "key")).isEqualTo(new Reply.Text(value));
      }
    }
  }

  @Test
  void anUnconfirmedWriteFailsAndIsHiddenFromReaders() throws IOException {
    Address at = master.address();
    try (TestServer replica = TestServer.start("confirmed-replica")) {
      follow(replica.address(), at);
      set("confirm-writes", "replica");
      assertThat(call(at, "SET", "confirmed", "1")).isEqualTo(OK);
      replica.pause();
      set("confirm-timeout-ms", "200");
      assertUnconfirmed(call(at, "SET", "unconfirmed", "1"));
      assertUnconfirmed(call(at, "GET", "unconfirmed"));
      assertThat(call(at, "GET", "confirmed")).isEqualTo(new Reply.Text("1"));
      replica.resume();
      await().atMost(WAIT_TIMEOUT).until(() -> call(at, "SET", "confirmed", "2").equals(OK));
      assertThat(call(at, "GET", "unconfirmed")).isEqualTo(new Reply.Text("1"));
    }
  }

  @Test
  void aUserOrConnectionCanHaveAStricterConfirmPolicy() throws IOException {
    Address at = master.address();
    call(at, "ACL", "SETUSER", "ledger", "on", "nopass", "~*", "+@all");
    set("confirm-writes-users", "ledger=replica");
    try (TestServer replica = TestServer.start("confirmed-for-one");
        RespClient ledger = connect(at);
        RespClient strict = connect(at)) {
      follow(replica.address(), at);
      assertThat(ledger.call("AUTH", "ledger", "any")).isEqualTo(OK);
      assertThat(strict.call("CLIENT", "CONFIRM", "replica")).isEqualTo(OK);
      assertThat(ledger.call("SET", "key", "1")).isEqualTo(OK);
      assertThat(strict.call("SET", "key", "2")).isEqualTo(OK);
      assertThat(call(replica.address(), "GET", "key")).isEqualTo(new Reply.Text("2"));
      set("confirm-timeout-ms", "1000");
      replica.pause();
      assertUnconfirmed(ledger.call("SET", "key", "3"));
      // The master may already have noticed that it has no replica.
      assertThat(strict.call("SET", "key", "4").text()).matches("(UNKNOWN|NOREPLICAS) .*");
      assertThat(call(at, "SET", "key", "5")).isEqualTo(OK);
      replica.resume();
    }
  }

  @Test
  void usesTheFallbackPolicyUntilTheReplicaReturns() throws IOException {
    Address at = master.address();
    try (TestServer replica = TestServer.start("confirmed-by-less")) {
      follow(replica.address(), at);
      set("confirm-fallback", "memory");
      set("confirm-writes", "replica");
      set("confirm-timeout-ms", "200");
      replica.pause();
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> call(at, "SET", "key", "1").equals(OK) && confirmsLess(at));
      replica.resume();
      await().atMost(WAIT_TIMEOUT).until(() -> !confirmsLess(at));
    }
  }

  private static boolean confirmsLess(Address at) throws IOException {
    return info(at, "clients").get("confirm_fallback_active").equals("1");
  }

  private static void assertUnconfirmed(Reply reply) {
    assertThat(reply).isInstanceOf(Reply.Failure.class);
    assertThat(((Reply.Failure) reply).message()).startsWith("UNKNOWN ").contains("may be lost");
  }

  private void set(String directive, String value) throws IOException {
    assertThat(call(master.address(), "CONFIG", "SET", directive, value)).isEqualTo(OK);
  }
}
