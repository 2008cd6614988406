package io.vedette.node.subsystem.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.runtime.config.ConfigRewriter;
import io.vedette.store.command.ProxySocket;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that ACL permissions apply to commands from every source. */
class AccessTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private ShardRig.Connection admin;
  private ShardRig.Connection ann;

  @BeforeEach
  void logIn() {
    admin = rig.connect();
    admin.send("ACL SETUSER ann on >pw ~a* &a* +@all -@admin");
    ann = rig.connect();
    assertThat(ann.send("AUTH ann pw")).isEqualTo("+OK");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      quoteCharacter = '"',
      value = {
        "SET a1 1 = +OK",
        "SET b 1 = -NOPERM No permissions to access a key",
        "CLIENT LIST = -NOPERM User ann has no permissions to run the 'client|list' command",
        "PUBLISH b x = -NOPERM No permissions to access a channel",
        "ACL WHOAMI = $3 ann",
        "AUTH ann no = -WRONGPASS invalid username-password pair or user is disabled.",
        "SORT a1 BY w* = -ERR BY option of SORT denied due to insufficient ACL permissions.",
        "SORT a1 GET w* = -ERR GET option of SORT denied due to insufficient ACL permissions.",
        "SORT a1 = *0",
      })
  void aCommandRequiresAclPermission(String command, String reply) {
    assertThat(ann.send(command)).isEqualTo(reply);
  }

  @Test
  void queuedCommandsAreCheckedAgain() {
    ann.send("MULTI");
    assertThat(ann.send("SET b 1")).startsWith("-NOPERM");
    assertThat(ann.send("EXEC")).startsWith("-EXECABORT");
    ann.send("MULTI");
    ann.send("SET a1 1");
    ann.send("PING");
    admin.send("ACL SETUSER ann resetkeys");
    assertThat(ann.send("EXEC"))
        .startsWith("*2 -NOPERM ACLs rules changed")
        .endsWith("no permission to touch the specified keys +PONG");
  }

  @Test
  void deletedUsersAndForbiddenSubscribersAreDisconnected() {
    ann.send("SUBSCRIBE a1");
    admin.send("ACL SETUSER ann &b*");
    assertThat(ann.isClosed()).isFalse();
    admin.send("ACL SETUSER ann resetchannels");
    assertThat(ann.isClosed()).isTrue();
    ShardRig.Connection again = rig.connect();
    again.send("AUTH ann pw");
    assertThat(admin.send("ACL DELUSER ann nobody")).isEqualTo(":1");
    assertThat(again.isClosed()).isTrue();
  }

  @Test
  void aclLogRecordsAndCountsDenials() {
    ann.send("SET b 1");
    ann.send("GET b");
    ann.send("CLIENT LIST");
    String log = admin.send("ACL LOG");
    assertThat(log).startsWith("*2").contains("client|list", "command", "username", "ann");
    assertThat(log.substring(log.lastIndexOf("count"))).startsWith("count :2");
    assertThat(admin.send("ACL LOG RESET")).isEqualTo("+OK");
    assertThat(admin.send("ACL LOG")).isEqualTo("*0");
  }

  @Test
  void aScriptHasItsCallersRights() {
    admin.send("ACL SETUSER ann +eval");
    assertThat(ann.sendRaw(eval("return redis.call('set','b','1')")))
        .startsWith("-ERR ACL failure in script: No permissions to access a key");
    assertThat(ann.sendRaw(eval("return {redis.acl_check_cmd('set','b','1') and 1 or 0}")))
        .isEqualTo("*1 :0");
    assertThat(admin.sendRaw(eval("return redis.call('set','b','1')"))).isEqualTo("+OK");
  }

  @Test
  void aProxyNamesTheUserOfAScript() {
    String set = "return redis.call('set','b','1')";
    String anns =
        eval(set).replace("*3\r\n", "*7\r\n" + words("VEDETTE", "FOR", "ann", "~a* +@all"));
    assertThat(admin.sendRaw(anns)).startsWith("-ERR unknown command 'VEDETTE'");
    admin.client.session().proxy(new ProxySocket("proxy-1"));
    assertThat(admin.sendRaw(anns + eval(set)))
        .startsWith("-ERR ACL failure in script: No permissions to access a key")
        .endsWith("+OK");
    assertThat(admin.sendRaw("MULTI\r\n" + anns + "EXEC\r\nDEL b\r\n"))
        .startsWith("+OK +QUEUED *1 -ERR ACL failure in script")
        .endsWith(":1");
    assertThat(admin.send("ACL WHOAMI")).isEqualTo("$7 default");
  }

  @Test
  void aLimitedUserCannotGainPermissionsByPosingAsAProxy() {
    ann.client.session().proxy(new ProxySocket("proxy-1"));
    assertThat(ann.sendRaw("*7\r\n" + words("VEDETTE", "FOR", "x", "~* +@all", "SET", "b", "1")))
        .startsWith("-");
    assertThat(admin.send("EXISTS b")).isEqualTo(":0");
  }

  private static String words(String... words) {
    return Stream.of(words)
        .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
        .collect(Collectors.joining());
  }

  private static String eval(String script) {
    return "*3\r\n$4\r\nEVAL\r\n$" + script.length() + "\r\n" + script + "\r\n$1\r\n0\r\n";
  }

  @Test
  void disablingTheDefaultUserRequiresNewClientsToAuthenticate() {
    admin.send("ACL SETUSER root on nopass +@all ~* &*");
    admin.send("ACL SETUSER default off");
    ShardRig.Connection next = rig.connect();
    assertThat(next.send("GET a1")).startsWith("-NOAUTH");
    assertThat(next.send("AUTH root any")).isEqualTo("+OK");
    assertThat(next.send("GET a1")).isEqualTo("$-1");
  }

  @Test
  void configRewriteKeepsAPasswordSetAtRuntime() throws Exception {
    rig.config.change(List.of("requirepass", "secret"), false);
    assertThat(ConfigRewriter.rewrite("", rig.config))
        .contains("user ann on")
        .doesNotContain("user default on nopass");
  }
}
