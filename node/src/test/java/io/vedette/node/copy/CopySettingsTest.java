package io.vedette.node.copy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.auth.acl.Users;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.acl.AccessDirectives;
import io.vedette.node.subsystem.client.ClientDirectives;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigReader;
import io.vedette.runtime.config.ConfigRewriter;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.client.OutputLimits;
import io.vedette.store.command.CommandRename;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopySettingsTest {
  private final ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final CopySettings settings = new CopySettings(config, tasks::add);

  @Test
  void changesReachTheCopyOnItsThreadOnly() throws Exception {
    List<Integer> seen = new ArrayList<>();
    settings.subscribe(LoginDirectives.MAXCLIENTS, seen::add);
    config.change(List.of("maxclients", "5", "replica-priority", "0"), true);
    assertThat(seen).containsExactly(10_000);
    tasks.forEach(Runnable::run);
    assertThat(seen).containsExactly(10_000, 5);
  }

  @Test
  void limitsOutputByClass() throws Exception {
    config.change(List.of("client-output-buffer-limit", "replica 1mb 512kb 5 normal 10 0 0"), true);
    OutputLimits limits = config.get(ClientDirectives.OUTPUT_LIMITS);
    assertThat(limits.replica()).isEqualTo(new OutputBufferLimit(1 << 20, 512 << 10, 5000));
    assertThat(limits.normal()).isEqualTo(new OutputBufferLimit(10, 0, 0));
    assertThat(config.matching(List.of("client-output*")).values())
        .containsExactly("normal 10 0 0 slave 1048576 524288 5 pubsub 33554432 8388608 60");
  }

  /** Redis accepts such lines, and configuration generators emit them. */
  @Test
  void someDirectivesAcceptAnEmptyValue() throws Exception {
    load(
        "save\nbind\nclient-output-buffer-limit\nlatency-tracking-info-percentiles\nmaxmemory \"\""
            + "\nunixsocketperm \"\"");
    assertThat(config.matching(List.of("save", "bind", "maxmemory", "latency-tracking-info-*")))
        .containsEntry("save", "")
        .containsEntry("bind", "")
        .containsEntry("maxmemory", "0")
        .containsEntry("latency-tracking-info-percentiles", "");
    refused("appendonly", "wrong number of arguments");
  }

  @Test
  void savePointsOfAllLinesAddUp() throws Exception {
    load("save 900 1 300 10\nsave 60 10000");
    assertThat(config.matching(List.of("save"))).containsEntry("save", "900 1 300 10 60 10000");
    config.change(List.of("save", "5 6"), true);
    assertThat(config.matching(List.of("save"))).containsEntry("save", "5 6");
    config.change(List.of("save", ""), true);
    assertThat(config.matching(List.of("save"))).containsEntry("save", "");
    load("save 900 1\nsave \"\"\nsave \"7 8\"");
    assertThat(config.matching(List.of("save"))).containsEntry("save", "7 8");
    load("save \"\"\nsave 900 1\nsave\nsave 7 8");
    assertThat(config.matching(List.of("save"))).containsEntry("save", "900 1 7 8");
  }

  @Test
  void rewritesOnlyChangedDirectivesInABackwardCompatibleFormat() throws Exception {
    String file =
        "# mine\nsave 900 1\nsave 300 10\nauto-aof-rewrite-min-size 65536kb\nuser default on nopass"
            + " ~* &* +@all\nclient-output-buffer-limit pubsub 0 0 0\nclient-output-buffer-limit"
            + " normal 1kb 0 0\n";
    load(file);
    assertThat(ConfigRewriter.rewrite(file, config)).isEqualTo(file);
    config.change(List.of("save", "5 6 7 8", "client-output-buffer-limit", "slave 1kb 0 0"), true);
    assertThat(ConfigRewriter.rewrite(file, config))
        .isEqualTo(
            """
            # mine
            save 5 6
            save 7 8
            auto-aof-rewrite-min-size 65536kb
            user default on nopass ~* &* +@all
            client-output-buffer-limit normal 1024 0 0
            client-output-buffer-limit slave 1024 0 0
            client-output-buffer-limit pubsub 0 0 0
            """);
  }

  @Test
  void rejectsChangesToProtectedDirectives() {
    assertThatThrownBy(() -> config.change(List.of("dbfilename", "x.rdb"), false))
        .hasMessage(
            "CONFIG SET failed (possibly related to argument 'dbfilename') - can't set protected"
                + " config");
  }

  @Test
  void refusesMalformedValuesWithRedissReasons() {
    refused("save 60", "Invalid save parameters");
    refused("save 0 1", "Invalid save parameters");
    refused("save 1 -1", "Invalid save parameters");
    refused("dir /there/is/no/such/folder", "No such file or directory");
    refused("dbfilename a/b", "dbfilename can't be a path, just a filename");
    refused("client-output-buffer-limit normal 1 2", "Wrong number of arguments in buffer limit");
    refused("client-output-buffer-limit friend 1 2 3", "Invalid client class");
    refused("client-output-buffer-limit normal 1 2 -3", "Error in hard, soft or soft_seconds");
    refused("replicaof localhost 70000", "Invalid master port");
    refused("replicaof localhost", "wrong number of arguments");
    refused("appendfilename a/b", "appendfilename can't be a path, just a filename");
    refused("unixsocketperm 9", "octal");
    refused("oom-score-adj-values 1 2 3000", "between -2000 and 2000");
    refused("rename-command nothing new", "No such command in rename-command");
    refused("rename-command get set", "Target command name already exists");
  }

  @Test
  void rejectsDirectivesThatAreUnsafeToIgnore() throws ConfigException {
    refused("cluster-enabled yes", "cannot join a cluster");
    refused("loadmodule auth.so", "modules are not supported");
    refused("user anna +nothing", "Unknown command or category name in ACL");
    load("tls-port 0\ntls-cert-file redis.crt\ncluster-enabled no\naclfile \"\"");
  }

  @Test
  void loadsAndRewritesUsersAndRejectsConflictingDefinitions() throws Exception {
    load("requirepass x\nuser default on nopass ~* &* +@all\nuser anna on >secret ~a* +get");
    CopyDirectives.check(config);
    Users users = AccessDirectives.users(config);
    assertThat(users.defaultUser().user().needsNoPassword()).isTrue();
    assertThat(users.find("anna").user().rules()).endsWith("~a* resetchannels -@all +get");
    assertThat(ConfigRewriter.rewrite("user anna off\n", config))
        .contains("user default on nopass ~* &* +@all\nuser anna on >secret ~a* +get\n");
    refused("user anna on", "Duplicate user");
    load("aclfile users.acl");
    assertThatThrownBy(() -> CopyDirectives.check(config))
        .hasMessageContaining("only one of the two");
  }

  @Test
  void renamesCommandsOneAfterTheOther() throws ConfigException {
    load("rename-command get Read\nrename-command set get\nrename-command config \"\"");
    assertThat(config.get(ServerDirectives.RENAME_COMMAND))
        .containsExactly(
            new CommandRename("get", "read"),
            new CommandRename("set", "get"),
            new CommandRename("config", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"redis-6.2.conf", "redis-7.0-debian.conf", "redis-7.2.conf", "valkey-8.conf"})
  void loadsStockConfigurationFiles(String name) throws Exception {
    load(new String(getClass().getResourceAsStream(name).readAllBytes(), US_ASCII));
    CopyDirectives.check(config);
    assertThat(config.get(ClientDirectives.OUTPUT_LIMITS)).isEqualTo(OutputLimits.DEFAULT);
    assertThat(config.idle().values())
        .anySatisfy(names -> assertThat(names).contains("activerehashing", "hz"))
        .anySatisfy(names -> assertThat(names).contains("jemalloc-bg-thread"));
  }

  @Test
  void parsesReplicaofAndSlaveof() throws ConfigException {
    load("slaveof 10.0.0.7 6380");
    assertThat(config.get(ServerDirectives.REPLICAOF).orElseThrow()).hasToString("10.0.0.7:6380");
    load("replicaof no one");
    assertThat(config.get(ServerDirectives.REPLICAOF)).isEmpty();
  }

  private void refused(String line, String reason) {
    assertThatThrownBy(() -> load(line))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("at line 1")
        .hasMessageContaining(reason);
  }

  private void load(String text) throws ConfigException {
    config.load(ConfigReader.readText("test.conf", text));
  }
}
