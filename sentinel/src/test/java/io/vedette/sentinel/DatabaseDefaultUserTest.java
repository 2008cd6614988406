package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.control.ConfiguredDefaultUser;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.protocol.topology.Endpoint;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DatabaseDefaultUserTest {
  private static final Endpoint A = new Endpoint("a", 1);
  private static final Endpoint B = new Endpoint("b", 1);
  private static final Set<Endpoint> BOTH = Set.of(A, B);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final LwwStore store =
      new LwwStore() {
        private List<String> saved = List.of();

        @Override
        public List<String> load() {
          return saved;
        }

        @Override
        public void save(List<String> lines) {
          saved = lines;
        }
      };

  private User current;

  @Test
  void theUserIsDisabledUntilAProcessHasReplied() {
    DatabaseDefaultUser user = start("");
    assertThat(current.enabled()).isFalse();
    user.onReport(A, node(""), BOTH);
    assertPassword("");
  }

  @Test
  void authPassAppliesUnlessAProcessReportsAPassword() {
    DatabaseDefaultUser user = start("old");
    assertPassword("old");
    user.onReport(A, node(""), BOTH);
    assertPassword("old");
    user.onReport(B, node("new"), BOTH);
    assertPassword("new");
  }

  @Test
  void aPasswordReportedByOneProcessAppliesAndSurvivesARestart() {
    DatabaseDefaultUser user = start("");
    user.onReport(A, proxy("secret"), BOTH);
    user.onReport(B, proxy(""), BOTH);
    assertPassword("secret");
    start("").onReport(B, node(""), Set.of(B));
    assertPassword("secret");
  }

  @Test
  void aPasswordInTheFilesThatAChangedUserOverridesIsReported() {
    DatabaseDefaultUser user = start("");
    user.onReport(A, node("leaked"), BOTH);
    user.onReport(B, node(""), BOTH);
    user.onUsersChanged(Map.of(User.DEFAULT, node("leaked").rules() + " -flushall"));
    assertThat(user.isPasswordOverridden()).isFalse();
    user.onReport(A, node("fresh"), BOTH);
    assertThat(user.isPasswordOverridden()).isTrue();
    user.onUsersChanged(Map.of(User.DEFAULT, node("fresh").rules()));
    assertThat(user.isPasswordOverridden()).isFalse();
  }

  @Test
  void aProxyTakesPrecedenceOverANode() {
    DatabaseDefaultUser user = start("");
    user.onReport(A, proxy("clients"), BOTH);
    user.onReport(B, node("internal"), BOTH);
    assertPassword("clients");
  }

  @Test
  void thePasswordOfARemovedProcessIsForgotten() {
    DatabaseDefaultUser user = start("");
    user.onReport(A, node("old"), BOTH);
    user.onReport(B, node(""), Set.of(B));
    assertPassword("");
  }

  @Test
  void aChangeAtRunTimeOverridesEveryConfiguration() {
    DatabaseDefaultUser user = start("old");
    user.onUsersChanged(Map.of(User.DEFAULT, rules("new")));
    user.onReport(A, proxy("old"), BOTH);
    assertPassword("new");
  }

  /** In an embedded cluster, a retry that outlives its sentinel throws in the application's JVM. */
  @Test
  void aFailedQueryIsRepeatedUntilTheTransportCloses() throws Exception {
    AtomicInteger queries = new AtomicInteger();
    CompletableFuture<String> reply = new CompletableFuture<>();
    try (ControlTransport node = openTransport()) {
      node.queries()
          .answer(
              ConfiguredDefaultUser.SUBJECT,
              _ -> {
                queries.incrementAndGet();
                return reply;
              });
      try (ControlTransport sentinel = openTransport()) {
        start("").follow(sentinel, List.of(), _ -> {});
        sentinel.queries().ask(node.control(), "connect", "");
        await().atMost(TIMEOUT).until(() -> sentinel.openPeers().contains(node.control()));
        reply.completeExceptionally(new IllegalStateException("not ready"));
        await().atMost(TIMEOUT).until(() -> queries.get() >= 3);
      }
      await("no uncaught exception in any thread")
          .atMost(TIMEOUT)
          .catchUncaughtExceptions()
          .during(Duration.ofSeconds(1))
          .until(() -> true);
    }
  }

  private static ControlTransport openTransport() throws Exception {
    List<String> bind = List.of("127.0.0.1");
    PeerAuthentication noSecret = PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", bind);
    Endpoint address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = new Endpoint(bind.getFirst(), free.getLocalPort());
    }
    return ControlTransport.open(address, bind, 1, noSecret);
  }

  private DatabaseDefaultUser start(String authPass) {
    DatabaseDefaultUser user = new DatabaseDefaultUser(authPass, store);
    user.subscribe(now -> current = now);
    return user;
  }

  private void assertPassword(String password) {
    assertThat(current.rules()).isEqualTo(rules(password));
  }

  private static ConfiguredDefaultUser node(String password) {
    return new ConfiguredDefaultUser(false, rules(password));
  }

  private static ConfiguredDefaultUser proxy(String password) {
    return new ConfiguredDefaultUser(true, rules(password));
  }

  private static String rules(String password) {
    return Users.withPassword(password).defaultUser().user().rules();
  }

  @Test
  void aSentinelWithTheDatabasePasswordFollowsItsRotationEvenAfterARestart() {
    DatabaseDefaultUser user = new DatabaseDefaultUser("", LwwStore.NONE);
    user.subscribeIfShared(new SentinelPassword("old", store), now -> current = now);
    user.onReport(A, proxy("old"), BOTH);
    assertThat(current).isNull();
    user.onUsersChanged(Map.of(User.DEFAULT, rules("new")));
    assertPassword("new");
    user.onUsersChanged(Map.of(User.DEFAULT, rules("")));
    assertPassword("new");

    assertThat(new SentinelPassword("old", store).isShared()).isTrue();
    assertThat(new SentinelPassword("own", store).isShared()).isFalse();
  }

  @Test
  void aSentinelWithASeparatePasswordIgnoresDatabasePasswordChanges() {
    DatabaseDefaultUser user = new DatabaseDefaultUser("", LwwStore.NONE);
    user.subscribeIfShared(new SentinelPassword("own", store), now -> current = now);
    user.onReport(A, proxy("old"), BOTH);
    user.onReport(B, node(""), BOTH);
    user.onUsersChanged(Map.of(User.DEFAULT, rules("new")));
    assertThat(current).isNull();
  }

  @Test
  void aNewSentinelLearnsFromAnotherThatItsPasswordIsRetired() {
    new SentinelPassword("own", store).compareWith(Users.withPassword("old").defaultUser().user());
    SentinelPassword password = new SentinelPassword("old", LwwStore.NONE);
    DatabaseDefaultUser user = new DatabaseDefaultUser("", LwwStore.NONE);
    user.subscribeIfShared(password, now -> current = now);
    user.onReport(A, proxy("new"), BOTH);
    user.onUsersChanged(Map.of(User.DEFAULT, rules("new")));
    assertThat(current).isNull();
    user.onHistory(password, new SentinelPassword("new", store).history());
    assertPassword("new");
  }
}
