package io.vedette.sentinel.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.runtime.Release;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reply shapes and error texts of the Sentinel API, byte for byte where clients depend on them. */
class SentinelApiTest {
  private static final String MASTER =
      "\"name\", \"shard-0\", \"ip\", \"127.0.0.1\", \"port\", \"7001\", \"runid\", \""
          + "a".repeat(40)
          + "\", \"flags\", \"master\", \"num-other-sentinels\", \"2\"";

  private ApiFixture fixture;
  private RespProbe client;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture("", 100);
    client = fixture.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    fixture.close();
  }

  @Test
  void addressOfAMasterIsTwoBulkStrings() throws IOException {
    assertThat(client.call("SENTINEL get-master-addr-by-name shard-0"))
        .isEqualTo("[\"127.0.0.1\", \"7001\"]");
    assertThat(client.call("sentinel GET-MASTER-ADDR-BY-NAME vedette"))
        .isEqualTo("[\"127.0.0.1\", \"6379\"]");
  }

  @Test
  void aFailedDiagnosisIsAnErrorReply() throws IOException {
    fixture.sentinel.isDiagnosisBroken = true;
    assertThat(client.call("SENTINEL PROBLEMS")).startsWith("-ERR cannot diagnose");
    fixture.sentinel.isDiagnosisBroken = false;
    assertThat(client.call("SENTINEL PROBLEMS")).startsWith("[");
  }

  @Test
  void reshardPassesOnTheDrillOption() throws IOException {
    assertThat(client.call("SENTINEL RESHARD 4 DRILL")).contains("DrillReshard[shards=4]");
    assertThat(client.call("SENTINEL RESHARD 4 5")).startsWith("-ERR wrong number");
  }

  @Test
  void addressOfAnUnknownMasterIsANullArray() throws IOException {
    assertThat(client.call("SENTINEL get-master-addr-by-name nobody")).isEqualTo("nilarray");
    client.call("HELLO 3");
    assertThat(client.call("SENTINEL get-master-addr-by-name nobody")).isEqualTo("nil3");
  }

  @Test
  void statesAreFlatArraysInResp2AndMapsInResp3() throws IOException {
    assertThat(client.call("SENTINEL MASTER shard-0")).isEqualTo("[" + MASTER + "]");
    assertThat(client.call("SENTINEL MASTERS")).startsWith("[[" + MASTER + "], [");
    client.call("HELLO 3");
    assertThat(client.call("SENTINEL MASTER shard-0")).isEqualTo("{" + MASTER + "}");
    assertThat(client.call("SENTINEL REPLICAS shard-0")).startsWith("[{\"name\", \"127.0.0.1:7002");
    assertThat(client.call("SENTINEL SLAVES vedette")).isEqualTo("[]");
    assertThat(client.call("SENTINEL SENTINELS shard-0")).isEqualTo("[]");
  }

  @Test
  void unknownMastersGetRedisError() throws IOException {
    for (String subcommand : List.of("MASTER", "REPLICAS", "SLAVES", "SENTINELS", "CKQUORUM")) {
      assertThat(client.call("SENTINEL " + subcommand + " nobody"))
          .as(subcommand)
          .isEqualTo("-ERR No such master with that name");
    }
  }

  @Test
  void checksTheQuorum() throws IOException {
    assertThat(client.call("SENTINEL CKQUORUM shard-0"))
        .isEqualTo("+OK 3 usable Sentinels. Quorum and failover authorization can be reached");
  }

  @Test
  void failoverReportsItsResult() throws IOException {
    assertThat(client.call("SENTINEL FAILOVER shard-0")).isEqualTo("+OK");
    assertThat(fixture.sentinel.failedOver).isEqualTo("shard-0");
    fixture.sentinel.failoverAnswer = FailoverResult.IN_PROGRESS;
    assertThat(client.call("SENTINEL FAILOVER shard-0"))
        .isEqualTo("-INPROG Failover already in progress");
    fixture.sentinel.failoverAnswer = FailoverResult.NO_GOOD_REPLICA;
    assertThat(client.call("SENTINEL FAILOVER shard-0"))
        .isEqualTo("-NOGOODSLAVE No suitable replica to promote");
    fixture.sentinel.failoverAnswer = FailoverResult.UNKNOWN_SHARD;
    assertThat(client.call("SENTINEL FAILOVER shard-9"))
        .isEqualTo("-ERR No such master with that name");
    fixture.sentinel.failoverAnswer = FailoverResult.STARTED;
    assertThat(client.call("SENTINEL FAILOVER vedette")).isEqualTo("+OK");
    assertThat(fixture.sentinel.failedOver).isEqualTo("vedette");
  }

  @Test
  void forwardsDatabaseConfigCommandsToAMaster() throws IOException {
    assertThat(client.call("CONFIG SET slowlog-max-len 7")).isEqualTo("+OK");
    assertThat(fixture.sentinel.asked)
        .startsWith("127.0.0.1:7001 ")
        .endsWith("VEDETTE $6 CONFIG $15 slowlog-max-len $1 7 ");
    assertThat(fixture.sentinel.told).isEqualTo("proper-name 7");
    assertThat(client.call("CONFIG GET save")).isEqualTo("+proper-name");
    assertThat(fixture.sentinel.asked).endsWith("CONFIG $3 GET $4 save ");
    assertThat(client.call("CONFIG REWRITE")).startsWith("-ERR unknown subcommand 'REWRITE'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ACL SETUSER anna", "CONFIG SET hz 7", "CONFIG UNSET maxclients"})
  void theReplyToAChangeWaitsForTheOtherProcesses(String change) throws IOException {
    CompletableFuture<Void> delivery = new CompletableFuture<>();
    fixture.sentinel.delivery = delivery;

    client.send(change);
    client.send("PING");
    await().atMost(1, TimeUnit.MINUTES).until(() -> delivery.getNumberOfDependents() == 1);
    delivery.complete(null);

    assertThat(List.of(client.read(), client.read())).containsExactly("+OK", "+PONG");
  }

  @Test
  void configGetsAndSetsTheNumberOfShardsAndReplicas() throws IOException {
    assertThat(client.call("CONFIG GET nodes replicas shards"))
        .isEqualTo("[\"nodes\", \"1\", \"replicas\", \"1\", \"shards\", \"1\"]");
    assertThat(client.call("CONFIG SET replicas 0")).isEqualTo("+OK");
    assertThat(fixture.sentinel.told).isEqualTo("replicas 0");
    assertThat(client.call("CONFIG SET replicas 1")).contains("need more than the current 1 nodes");
    assertThat(client.call("CONFIG SET replicas many")).contains("between 0 and 100");
    assertThat(client.call("CONFIG SET shards 5")).isEqualTo("-ERR no 5 shards here");
    assertThat(client.call("CONFIG SET nodes 5")).contains("SENTINEL LEAVE");
    assertThat(client.call("CONFIG SET replicas 0 shards 5")).contains("one at a time");
    assertThat(fixture.sentinel.told).isEqualTo("replicas 0");
  }

  @Test
  void aChangeOfTheReplicasNeedsAMajorityOfTheSentinels() throws IOException {
    fixture.sentinel.hasMajority = false;
    assertThat(client.call("CONFIG SET replicas 0")).startsWith("-ERR").contains("no majority");
    assertThat(fixture.sentinel.told).isEmpty();
  }

  @Test
  void leaveMarksANodeAsLeavingAndStayCancelsIt() throws IOException {
    assertThat(client.call("SENTINEL LEAVE node-9")).isEqualTo("-ERR no such node: node-9");
    assertThat(client.call("SENTINEL LEAVE node-1")).isEqualTo("+OK");
    assertThat(fixture.sentinel.told).isEqualTo("leaving-nodes node-1:11 node-2:5");
    assertThat(client.call("SENTINEL STAY node-2")).isEqualTo("+OK");
    assertThat(fixture.sentinel.told).isEqualTo("leaving-nodes ");
    assertThat(client.call("SENTINEL STAY node-9")).isEqualTo("-ERR node-9 is not leaving");
  }

  @Test
  void pipelinedCommandsAnswerInOrder() throws IOException {
    for (int i = 0; i < 50; i++) {
      client.send("PING " + i);
      client.send("SENTINEL get-master-addr-by-name shard-0");
      client.send("SENTINEL FAILOVER shard-0");
    }
    for (int i = 0; i < 50; i++) {
      assertThat(client.read()).isEqualTo("\"" + i + "\"");
      assertThat(client.read()).isEqualTo("[\"127.0.0.1\", \"7001\"]");
      assertThat(client.read()).isEqualTo("+OK");
    }
  }

  @Test
  void answersMyidResetRoleAndOtherSimpleCommands() throws IOException {
    assertThat(client.call("SENTINEL MYID")).isEqualTo("\"" + ApiFixture.ID + "\"");
    assertThat(client.call("SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 7001 0 *"))
        .isEqualTo("[:0, \"*\", :0]");
    assertThat(client.call("SENTINEL CONFIG GET quorum")).isEqualTo("[\"quorum\", \"2\"]");
    assertThat(client.call("SENTINEL RESET shard-*")).isEqualTo(":1");
    assertThat(fixture.sentinel.reconnected).containsExactly("shard-0");
    assertThat(client.call("ROLE")).isEqualTo("[\"sentinel\", [\"shard-0\", \"vedette\"]]");
    assertThat(client.call("SENTINEL HELP")).startsWith("[+SENTINEL <subcommand>");
    assertThat(client.call("SENTINEL MONITOR m 127.0.0.1 1 2"))
        .startsWith("-ERR SENTINEL MONITOR is");
  }

  @Test
  void topologyNamesShardsAndProcesses() throws IOException {
    assertThat(client.call("SENTINEL TOPOLOGY"))
        .startsWith("[\"epoch\", :3, \"revision\", :1, \"shards\", [[\"name\", \"shard-0\"")
        .contains("\"slots\", \"0-16383\", \"epoch\", :3, \"master\", [\"node\", \"node-1\"")
        .contains("\"processes\", [[\"role\", \"node\", \"name\", \"node-1\", \"pid\", :42")
        .contains("\"alive\", :1, \"silent-ms\", :4000, \"release\", \"" + Release.VERSION)
        .containsPattern(
            "\"membership\", \"unreachable\", \"membership-ms\", :[0-9]+, \"zone\", \"a\"]")
        .contains("\"shards-at-risk\", [\"shard-0\"], \"quorum-at-risk\", :0")
        .contains("\"zone-warnings\", [\"the loss of zone a could lose data")
        .contains("\"members\", [[\"roles\", [\"node\"], \"name\", \"node-1\"");
  }

  /** The names follow from record components, and the tools of release 0.10 require them. */
  @Test
  void topologyKeepsTheFieldsOfRecoveryVotersAndUpgrade() throws IOException {
    assertThat(client.call("SENTINEL TOPOLOGY").replace("\"", ""))
        .contains(
            "voter, :1]], bytes, :-1, commands-per-second, :-1]",
            "warnings, [], certificate-days, nil]",
            "recovery, [findings, [], data-losses, [], blocked, [[name, shard-0, has-master, :0,",
            "cut-off-master, , copies, [[node, node-2, state, running, voter, :1, data-epoch, :2,",
            "offset, :700, lost-bytes, :5]]]], offered-topology, , silent-nodes, []]",
            "name, sentinel-1]], has-majority, :1, findings, [], warnings, []]",
            "upgrade, [feature-level, :1, supported-level, :",
            "held, :0, holds, :0, waiting-for, [], missing-defaults, [majority-election-after-",
            "accepts-foreign-keys, :",
            "placement-rules, [], misplaced-keys, , checked-database-id, :0]");
  }

  @Test
  void errorsAreThoseOfRedis() throws IOException {
    assertThat(client.call("SENTINEL foo"))
        .isEqualTo("-ERR unknown subcommand 'foo'. Try SENTINEL HELP.");
    assertThat(client.call("SENTINEL MASTER"))
        .isEqualTo("-ERR wrong number of arguments for 'sentinel|master' command");
    assertThat(client.call("GET x"))
        .isEqualTo("-ERR unknown command 'GET', with args beginning with: 'x' ");
    assertThat(client.call("GET")).isEqualTo("-ERR unknown command 'GET'");
    assertThat(client.call("PUBLISH a b"))
        .isEqualTo("-ERR Only HELLO messages are accepted by Sentinel instances.");
    assertThat(client.call("PING a b"))
        .isEqualTo("-ERR wrong number of arguments for 'ping' command");
    assertThat(client.call("CLIENT NO_SUCH_SUBCOMMAND ON"))
        .startsWith("-ERR unknown subcommand 'NO_SUCH_SUBCOMMAND'");
    assertThat(client.call("HELLO 4")).isEqualTo("-NOPROTO unsupported protocol version");
  }

  @Test
  void helloSaysThatThisIsASentinel() throws IOException {
    assertThat(client.call("HELLO 3 SETNAME me"))
        .startsWith("{\"server\", \"redis\", \"version\", \"7.2.4\", \"proto\", :3, \"id\", :")
        .endsWith("\"mode\", \"sentinel\", \"modules\", []}");
    assertThat(client.call("CLIENT GETNAME")).isEqualTo("\"me\"");
    assertThat(client.call("INFO sentinel"))
        .startsWith("=txt:# Sentinel\r\nsentinel_masters:1\r\n")
        .contains("master0:name=shard-0,status=ok,address=127.0.0.1:7001,slaves=1,sentinels=3\r\n");
  }

  @Test
  void subscribersReceiveEventsByChannelAndByPattern() throws IOException {
    assertThat(client.call("SUBSCRIBE +switch-master"))
        .isEqualTo("[\"subscribe\", \"+switch-master\", :1]");
    assertThat(client.call("PSUBSCRIBE [-+]sdown"))
        .isEqualTo("[\"psubscribe\", \"[-+]sdown\", :2]");
    assertThat(client.call("SENTINEL MYID"))
        .isEqualTo(
            "-ERR Can't execute 'sentinel': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT /"
                + " RESET are allowed in this context");
    assertThat(client.call("PING")).isEqualTo("[\"pong\", \"\"]");
    fixture.api.publish("+switch-master", "shard-0 a 1 b 2");
    fixture.api.publish("+other", "x");
    fixture.api.publish("-sdown", "y");
    assertThat(client.read()).isEqualTo("[\"message\", \"+switch-master\", \"shard-0 a 1 b 2\"]");
    assertThat(client.read()).isEqualTo("[\"pmessage\", \"[-+]sdown\", \"-sdown\", \"y\"]");
    assertThat(client.call("UNSUBSCRIBE")).isEqualTo("[\"unsubscribe\", \"+switch-master\", :1]");
    assertThat(client.call("PUNSUBSCRIBE")).isEqualTo("[\"punsubscribe\", \"[-+]sdown\", :0]");
    assertThat(client.call("UNSUBSCRIBE")).isEqualTo("[\"unsubscribe\", nil, :0]");
    assertThat(client.call("SENTINEL MYID")).startsWith("\"bbb");
  }

  @Test
  void resp3SubscribersMayRunCommands() throws IOException {
    client.call("HELLO 3");
    assertThat(client.call("PSUBSCRIBE *")).isEqualTo(">[\"psubscribe\", \"*\", :1]");
    assertThat(client.call("SENTINEL MYID")).startsWith("\"bbb");
    fixture.api.publish("+sdown", "master shard-0 a 1");
    assertThat(client.read())
        .isEqualTo(">[\"pmessage\", \"*\", \"+sdown\", \"master shard-0 a 1\"]");
  }

  @Test
  void clientsAreListedNamedAndClosed() throws IOException {
    try (RespProbe other = fixture.connect()) {
      assertThat(other.call("CLIENT SETNAME other")).isEqualTo("+OK");
      assertThat(other.call("CLIENT SETINFO lib-name test")).isEqualTo("+OK");
      assertThat(client.call("CLIENT LIST")).contains("name=other").contains("lib-name=test");
      String id = other.call("CLIENT ID").substring(1);
      assertThat(client.call("CLIENT KILL ID " + id)).isEqualTo(":1");
      assertThat(other.read()).isEqualTo("closed");
      assertThat(client.call("CLIENT KILL ID " + id)).isEqualTo(":0");
    }
  }

  @Test
  void commandsAreDescribed() throws IOException {
    assertThat(client.call("COMMAND COUNT")).isEqualTo(":18");
    assertThat(client.call("COMMAND INFO ping nope"))
        .startsWith("[[\"ping\", :-1,")
        .endsWith("nilarray]");
    assertThat(client.call("COMMAND DOCS ping nope"))
        .startsWith("[\"ping\", [\"summary\",")
        .doesNotContain("nope");
    assertThat(client.call("COMMAND DOCS sentinel"))
        .contains("\"subcommands\", [", "\"sentinel|ckquorum\", [")
        .doesNotContain("sentinel|monitor");
    assertThat(client.call("COMMAND DOCS client|kill")).startsWith("[\"client|kill\", [");
  }

  @Test
  void shutdownStopsTheProcess() throws IOException {
    assertThat(client.call("SHUTDOWN foo")).isEqualTo("-ERR syntax error");
    assertThat(client.call("SHUTDOWN NOSAVE")).isEqualTo("closed");
    await().atMost(1, TimeUnit.MINUTES).until(() -> fixture.sentinel.shutDown);
  }

  @Test
  void aProtocolErrorIsReportedAndClosesTheConnection() throws IOException {
    client.raw("*1\r\n$-5\r\n");
    assertThat(client.read()).isEqualTo("-ERR Protocol error: invalid bulk length");
    assertThat(client.read()).isEqualTo("closed");
    try (RespProbe huge = fixture.connect()) {
      huge.raw("*2\r\n$4\r\nPING\r\n$2147483647\r\n");
      assertThat(huge.read()).isEqualTo("-ERR Protocol error: invalid bulk length");
    }
    try (RespProbe inline = fixture.connect()) {
      inline.raw("PING\r\n");
      assertThat(inline.read()).isEqualTo("+PONG");
      inline.raw("*1\r\n$4\r\nPI");
      inline.raw("NG\r\n");
      assertThat(inline.read()).isEqualTo("+PONG");
      inline.raw("POST / HTTP/1.1\r\nPING\r\n");
      assertThat(inline.read()).isEqualTo("closed");
    }
  }

  @Test
  void requiresAuthenticationIfAPasswordIsSet() throws IOException {
    try (ApiFixture locked = new ApiFixture("secret", 100);
        RespProbe guest = locked.connect()) {
      assertThat(guest.call("PING")).isEqualTo("-NOAUTH Authentication required.");
      assertThat(guest.call("HELLO 3")).startsWith("-NOAUTH HELLO must be called");
      assertThat(guest.call("AUTH wrong"))
          .isEqualTo("-WRONGPASS invalid username-password pair or user is disabled.");
      assertThat(guest.call("AUTH secret")).isEqualTo("+OK");
      assertThat(guest.call("PING")).isEqualTo("+PONG");
      assertThat(guest.call("RESET")).isEqualTo("+RESET");
      assertThat(guest.call("HELLO 3 AUTH default secret")).startsWith("{\"server\"");
    }
    assertThat(client.call("AUTH x"))
        .startsWith("-ERR AUTH <password> called without any password configured");
  }

  @Test
  void unauthenticatedClientsMayOnlyLogIn() throws IOException {
    List<String> open = new ArrayList<>();
    try (ApiFixture locked = new ApiFixture("secret", 100)) {
      for (String name : client.call("COMMAND LIST").replaceAll("[\\[\\]\"]", "").split(", ")) {
        CommandSpec spec = CommandTable.standard().find(name);
        List<String> words = new ArrayList<>(List.of(name.split("\\|")));
        while (words.size() < Math.abs(spec.arity())) {
          words.add("x");
        }
        try (RespProbe guest = locked.connect()) {
          if (!spec.isContainer() && !guest.call(String.join(" ", words)).startsWith("-NOAUTH A")) {
            open.add(name);
          }
        }
      }
    }
    assertThat(open).containsExactlyInAnyOrder("auth", "hello", "quit", "reset");
  }

  @Test
  void enforcesTheAclRulesOfDatabaseUsers() throws IOException {
    assertThat(client.call("ACL SETUSER anna on >pw +ping +sentinel|masters +acl|whoami"))
        .isEqualTo("+OK");
    assertThat(client.call("ACL DRYRUN anna sentinel masters")).isEqualTo("+OK");
    assertThat(client.call("ACL CAT connection")).contains("client|kill").doesNotContain("select");
    try (RespProbe anna = fixture.connect()) {
      assertThat(anna.call("AUTH anna no")).startsWith("-WRONGPASS");
      assertThat(anna.call("HELLO 2 AUTH anna pw")).startsWith("[\"server\"");
      assertThat(anna.call("ACL WHOAMI")).isEqualTo("\"anna\"");
      assertThat(anna.call("SENTINEL MASTERS")).startsWith("[[");
      assertThat(anna.call("SENTINEL FAILOVER shard-0"))
          .isEqualTo("-NOPERM User anna has no permissions to run the 'sentinel|failover' command");
      assertThat(client.call("CLIENT LIST")).contains("user=anna", "user=default");
      assertThat(client.call("ACL LOG"))
          .contains("\"command\"", "\"sentinel|failover\"", "\"auth\"", "\"anna\"");
      assertThat(client.call("ACL DELUSER anna")).isEqualTo(":1");
      assertThat(anna.read()).isEqualTo("closed");
    }
    assertThat(client.call("ACL SETUSER default >x"))
        .startsWith("-ERR The password of a sentinel's 'default' user is set by its 'requirepass'");
  }

  @Test
  void tooManyClientsAreTurnedAway() throws IOException {
    try (ApiFixture small = new ApiFixture("", 1);
        RespProbe first = small.connect()) {
      assertThat(first.call("PING")).isEqualTo("+PONG");
      try (RespProbe second = small.connect()) {
        assertThat(second.read()).isEqualTo("-ERR max number of clients reached");
        assertThat(second.read()).isEqualTo("closed");
      }
    }
  }

  @Test
  void aPortInUseIsRefusedWithItsNumber() {
    assertThatThrownBy(() -> fixture.api.bind(List.of("127.0.0.1"), fixture.port))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot listen on 127.0.0.1:" + fixture.port);
  }

  @Test
  void listsAndRemovesOverrides() throws IOException {
    assertThat(client.call("CONFIG OVERRIDES"))
        .isEqualTo("[\"hz\", \"20\", \"maxclients\", \"10\"]");
    assertThat(client.call("CONFIG UNSET MaxClients")).isEqualTo("+OK");
    assertThat(fixture.sentinel.told).startsWith("removed backup-exempt.proxy.maxclients");
    assertThat(client.call("CONFIG UNSET backup-interval")).isEqualTo("+OK");
    assertThat(fixture.sentinel.told).startsWith("removed backup-interval");
    assertThat(fixture.sentinel.asked).isEmpty();
    fixture.sentinel.copyReply = "$15\r\nproper-name 1 2\r\n";
    assertThat(client.call("CONFIG UNSET alias")).isEqualTo("+OK");
    assertThat(fixture.sentinel.told).isEqualTo("removed proper-name 1 2");
  }
}
