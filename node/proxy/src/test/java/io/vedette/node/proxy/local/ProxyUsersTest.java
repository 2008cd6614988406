package io.vedette.node.proxy.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the ACL permissions of proxy clients. */
class ProxyUsersTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final FakeClient operator = proxy.client();

  @BeforeEach
  void publishTopology() {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
  }

  @Test
  void aProxyWithoutATopologyChangesNoUser() {
    ProxyHarness starting = new ProxyHarness();
    FakeClient early = starting.client();
    early.send("ACL SETUSER x on nopass", "ACL DELUSER x", "CONFIG SET requirepass new");
    starting.advance(ProxyHarness.PARK_TIMEOUT_MS);
    assertThat(early.replies().split("\\|")).hasSize(3).allMatch(it -> it.startsWith("-LOADING"));
  }

  @Test
  void aProxyWithoutATopologyAnswersOnlyHealthChecks() {
    ProxyHarness starting = new ProxyHarness("secret");
    FakeClient early = starting.client();

    early.send("AUTH secret", "CLIENT SETNAME probe", "PING");
    assertThat(early.replies()).isEqualTo("+OK|+OK|+PONG");
    early.send("MONITOR", "CLIENT LIST", "ACL LIST", "CONFIG GET *", "CLIENT TRACKING ON BCAST");
    assertThat(early.replies()).isEmpty();

    starting.advance(ProxyHarness.PARK_TIMEOUT_MS);
    assertThat(early.replies().split("\\|")).hasSize(5).allMatch(it -> it.startsWith("-LOADING"));
  }

  @Test
  void enforcesTheAclRulesOfTheClientsUser() {
    operator.send("ACL SETUSER anna on >pw ~a* +get +ping");
    assertThat(operator.replies()).isEqualTo("+OK");
    FakeClient anna = proxy.client();
    anna.send("AUTH anna no", "AUTH anna pw", "ACL WHOAMI", "PING", "GET b", "SET a 1", "EVAL x 0");
    assertThat(anna.replies())
        .isEqualTo(
            "-WRONGPASS invalid username-password pair or user is disabled."
                + "|+OK|-NOPERM User anna has no permissions to run the 'acl|whoami' command|+PONG"
                + "|-NOPERM No permissions to access a key"
                + "|-NOPERM User anna has no permissions to run the 'set' command"
                + "|-NOPERM User anna has no permissions to run the 'eval' command");
  }

  @Test
  void theShardChecksAclRulesForScriptsAndSortPatterns() {
    operator.send("ACL SETUSER anna on nopass ~a* +@all", "AUTH anna x", "EVAL x 0");
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("VEDETTE FOR anna ~a* resetchannels +@all EVAL x 0");
    proxy.link(0).reply(":1");
    operator.send("SORT a", "SORT a BY w*");
    assertThat(proxy.link(0).received())
        .isEqualTo("SORT a, VEDETTE FOR anna ~a* resetchannels +@all SORT a BY w*");
    proxy.link(0).reply("*0", "-NOPERM No permissions to access a key");
    operator.send("MULTI", "EVAL x 0", "EXEC");
    assertThat(proxy.link(0).received())
        .isEqualTo("MULTI, VEDETTE FOR anna ~a* resetchannels +@all EVAL x 0, EXEC");
    assertThat(operator.replies())
        .startsWith("+OK|+OK|:1|*0|-NOPERM No permissions to access a key");
  }

  @Test
  void proxyAndShardDenialsAreReportedTogether() {
    operator.send("ACL SETUSER anna on nopass ~a* +@all", "AUTH anna x", "GET b", "AUTH default x");
    operator.replies();
    operator.send("ACL LOG");
    proxy.accept();
    proxy.link(0).reply("*1|*2|$22|timestamp-last-updated|:99999999999999");
    assertThat(operator.replies())
        .startsWith("*2|*2|$22|timestamp-last-updated|:99999999999999|*20|$5|count|:1|")
        .contains("|$6|object|$1|b|$8|username|$4|anna|");
    operator.send("ACL LOG RESET", "ACL LOG x");
    proxy.link(0).reply("+OK", "-ERR value is not an integer or out of range");
    assertThat(operator.replies()).isEqualTo("+OK|-ERR value is not an integer or out of range");
  }

  @Test
  void changesArePublishedAndReceived() {
    Map<String, String> told = new HashMap<>();
    proxy.users().setChangePublisher(told::put);
    operator.send("ACL SETUSER anna on nopass", "CONFIG SET requirepass new");
    assertThat(told).containsOnlyKeys("anna", "default");
    ProxyHarness other = new ProxyHarness();
    other.topology(ProxyHarness.topology(1, 1, 1));
    assertThat(other.users().applyChanges(told)).isTrue();
    assertThat(other.users().applyChanges(told)).isFalse();
    FakeClient client = other.client();
    client.send("PING", "AUTH new", "ACL USERS");
    assertThat(client.replies())
        .isEqualTo("-NOAUTH Authentication required.|+OK|*2|$4|anna|$7|default");
  }

  @ParameterizedTest
  @CsvSource({"ACL SETUSER anna, +OK", "ACL DELUSER anna, :0", "CONFIG SET requirepass x, +OK"})
  void theReplyToAChangeWaitsForTheOtherProcesses(String change, String reply) {
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    proxy.users().setDelivery(() -> delivered);
    FakeClient inTransaction = proxy.client();

    assertThat(inTransaction.send("MULTI", change, "EXEC").replies()).isEqualTo("+OK|+QUEUED");
    assertThat(operator.send(change, "PING").replies()).isEmpty();
    delivered.complete(null);
    proxy.iterate();

    assertThat(operator.replies()).isEqualTo(reply + "|+PONG");
    assertThat(inTransaction.replies()).isEqualTo("*1|" + reply);
  }

  @Test
  void theChangesOfAPipelineWaitTogether() {
    List<CompletableFuture<Void>> deliveries = new ArrayList<>();
    proxy
        .users()
        .setDelivery(() -> {
          deliveries.add(new CompletableFuture<>());
          return deliveries.getLast();
        });

    operator.send("ACL SETUSER a", "ACL SETUSER b nonsense", "ACL DELUSER a");
    assertThat(deliveries).hasSize(2);
    deliveries.reversed().forEach(delivery -> delivery.complete(null));

    assertThat(operator.replies()).matches("\\+OK\\|-ERR .*\\|:1");
  }

  @Test
  void deletingAUserClosesItsClientsAndTheRequesterAfterItsReply() {
    operator.send("ACL SETUSER anna on nopass +@all", "AUTH anna x").replies();
    FakeClient monitor = proxy.client().send("AUTH anna x", "MONITOR");
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    proxy.users().setDelivery(() -> delivered);

    operator.send("ACL DELUSER anna", "PING");
    assertThat(monitor.closed).isTrue();
    assertThat(operator.closed).isFalse();
    delivered.complete(null);

    assertThat(operator.replies()).isEqualTo(":1");
    assertThat(operator.closed).isTrue();
  }

  @Test
  void passwordGuessingIsRateLimited() {
    operator.send("ACL SETUSER anna on >pw");
    operator.replies();
    for (int i = 0; i < 100; i++) {
      operator.send("AUTH anna " + i);
    }
    operator.replies();
    operator.send("AUTH anna pw");
    assertThat(operator.replies()).startsWith("-ERR Too many failed AUTH attempts");
  }

  @Test
  void clientsAreListedWithTheirUsers() {
    operator.send("ACL SETUSER anna on nopass +@all", "CLIENT SETINFO LIB-NAME tool");
    FakeClient anna = proxy.client();
    anna.send("AUTH anna x", "CLIENT SETNAME a", "CLIENT NO-EVICT on");
    operator.replies();
    operator.send("CLIENT LIST");
    assertThat(operator.replies())
        .containsPattern("id=1 .* name= .* cmd=client.list user=default .* lib-name=tool")
        .containsPattern("id=2 .* name=a .* flags=e .* cmd=client.no-evict user=anna ");
    operator.send("CLIENT KILL USER nobody", "CLIENT KILL USER anna");
    assertThat(operator.replies()).isEqualTo("-ERR No such user 'nobody'|:1");
    assertThat(anna.closed).isTrue();
  }
}
