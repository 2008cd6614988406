package io.vedette.auth.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserRulesTest {
  private static final User NOBODY = User.create("ann", false);

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      quoteCharacter = '"',
      value = {
        "on nopass ~* &* +@all = on nopass sanitize-payload ~* &* +@all",
        "allkeys allchannels allcommands = off sanitize-payload ~* &* +@all",
        "~a* %R~b* %W~c %RW~d &ch = off sanitize-payload ~a* %R~b* %W~c ~d resetchannels &ch -@all",
        "%R~x %W~x = off sanitize-payload ~x resetchannels -@all",
        "+@READ -get +GET = off sanitize-payload resetchannels -@all +@read +get",
        "+config|get -config = off sanitize-payload resetchannels -@all -config",
        "+@all -config|set -@admin = off sanitize-payload resetchannels +@all -config|set -@admin",
        "+select|0 +select|1 = off sanitize-payload resetchannels -@all +select|0 +select|1",
        "on ~x +@all reset = off sanitize-payload resetchannels -@all",
        "skip-sanitize-payload = off skip-sanitize-payload resetchannels -@all",
        "(%R~x +GET) ( +set ~y ) = off sanitize-payload resetchannels -@all (%R~x resetchannels"
            + " -@all +get) (~y resetchannels -@all +set)",
        "+module|load -migrate = off sanitize-payload resetchannels -@all +module|load -migrate",
        "(+get ~x) clearselectors +get = off sanitize-payload resetchannels -@all +get",
      })
  void theRulesOfAUserRoundTrip(String rules, String line) throws Exception {
    User user = user(rules);
    assertThat(user.rules()).isEqualTo(line);
    assertThat(user(line).rules()).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      quoteCharacter = '"',
      value = {
        "+foo = '+foo': Unknown command or category name in ACL",
        "+@foo = '+@foo': Unknown command or category name in ACL",
        "+config|foo = '+config|foo': Unknown command or category name in ACL",
        "-select|1 = '-select|1': Unknown command or category name in ACL",
        "+config|get|x = '+config|get|x': Allowing first-arg of a subcommand is not supported",
        "+select| = '+select|': Syntax error",
        "%~x = '%~x': Syntax error",
        "%RR~x = '%RR~x': Syntax error",
        "get = 'get': Syntax error",
        "<x = '<x': The password you are trying to remove from the user does not exist",
        "#x = '#x': The password hash must be exactly 64 characters and contain only lowercase"
            + " hexadecimal characters",
        "allkeys ~x = '~x': Adding a pattern after the * pattern (or the 'allkeys' flag) is not"
            + " valid and does not have any effect. Try 'resetkeys' to start with an empty list of"
            + " patterns",
        "&* &x = '&x': Adding a pattern after the * pattern (or the 'allchannels' flag) is not"
            + " valid and does not have any effect. Try 'resetchannels' to start with an empty"
            + " list of channels",
        "(+getx) = '(+getx)': Unknown command or category name in ACL",
      })
  void aRuleThatCannotBeAppliedIsNamed(String rules, String message) {
    assertThatThrownBy(() -> user(rules))
        .isInstanceOf(AccessRuleException.class)
        .hasMessage("Error in ACL SETUSER modifier " + message);
  }

  @Test
  void rejectsASelectorWithoutAClosingParenthesis() {
    assertThatThrownBy(() -> user("(+get ~x"))
        .hasMessage("Unmatched parenthesis in acl selector starting at '(+get'.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      quoteCharacter = '"',
      nullValues = "allowed",
      value = {
        "~a* +get = get ab = allowed",
        "~a* +get = get b = User ann has no permissions to access the 'b' key",
        "~a* +get = set a b = User ann has no permissions to run the 'set' command",
        "%R~a +@all = getdel a = User ann has no permissions to access the 'a' key",
        "%R~a %W~a* +@all = getdel a = User ann has no permissions to access the 'a' key",
        "%W~a +@all = set a b = allowed",
        "%W~a +@all = set a b get = User ann has no permissions to access the 'a' key",
        "%R~a +@all = bitfield a get u8 0 = allowed",
        "%R~a +@all = bitfield a set u8 0 1 = User ann has no permissions to access the 'a' key",
        "%W~a +@all = exists a = allowed",
        "~a +@all = mget a a c = User ann has no permissions to access the 'c' key",
        "~a +@all = eval x 2 a b = User ann has no permissions to access the 'b' key",
        "%R~a %W~b +@all = copy a b = allowed",
        "%R~a %W~b +@all = copy b a = User ann has no permissions to access the 'b' key",
        "+@all &a* = publish ab x = allowed",
        "+@all &a* = publish b x = User ann has no permissions to access the 'b' channel",
        "+@all &a* = subscribe a b = User ann has no permissions to access the 'b' channel",
        "+@all &a* = psubscribe a* = allowed",
        "+@all &a* = psubscribe ab* = User ann has no permissions to access the 'ab*' channel",
        "+@all &a* = spublish a x = allowed",
        "+@all = unsubscribe b = allowed",
        "+select|0 = select 0 = allowed",
        "+select|0 = select 1 = User ann has no permissions to run the 'select' command",
        "+config|get = config set a b = User ann has no permissions to run the 'config|set' command",
        "-@all = auth x = allowed",
        "+get ~x (+set ~y) = set y 1 = allowed",
        "+get ~x (+set ~y) = set x 1 = User ann has no permissions to access the 'x' key",
        "\"~* +@all db=0,2\" = get k = allowed",
        "\"~* +@all db=1\" = ping = allowed",
        "\"~* +@all db=1\" = select 1 = allowed",
        "\"~* +@all db=1\" = swapdb 1 1 = allowed",
        "\"~* +@all db=1 alldbs\" = flushall = allowed",
        "\"~* +@all db=1\" = cluster getkeysinslot 1 1 = User ann has no permissions to access database 0",
        "\"~* +@all db=1\" = dbsize = User ann has no permissions to access database 0",
        "\"~* +@all db=1\" = move k 1 = User ann has no permissions to access database 0",
        "\"~* +@all db=0\" = move k 4294967296 = User ann has no permissions to access database 4294967296",
        "\"~* +@all db=0\" = copy k l DB 0 db 3 = User ann has no permissions to access database 3",
        "\"~* +@all db=0\" = flushall = User ann has no permissions to access database flushall",
        "\"~* +@all resetdbs (~* +get db=0)\" = set k v = User ann has no permissions to run the 'set' command",
        "+@all -@dangerous = keys * = User ann has no permissions to run the 'keys' command",
      })
  void commandsAreAllowedByTheirNamesKeysAndChannels(String rules, String line, String denial)
      throws Exception {
    CommandBatch batch = new CommandBatch();
    batch.addCommand(
        Arrays.stream(line.split(" ")).map(w -> w.getBytes(StandardCharsets.ISO_8859_1)).toList());
    String[] words = line.split(" ");
    CommandSpec spec = CommandTable.standard().find(words[0]);
    if (spec.isContainer()) {
      spec = CommandTable.standard().find(words[0] + "|" + words[1]);
    }
    AclDenial found = user(rules).denial(spec, batch, 0, 0);
    assertThat(found == null ? null : found.toAdministrator("ann")).isEqualTo(denial);
  }

  @Test
  void passwordsAreKeptAsHashes() throws Exception {
    User user = user("on >one >two");
    assertThat(user.accepts(PasswordHash.of("one"))).isTrue();
    assertThat(user.accepts(PasswordHash.of("three"))).isFalse();
    assertThat(user.rules()).doesNotContain("one");
    User fewer = UserRules.apply(user, List.of("<one"), false);
    assertThat(fewer.accepts(PasswordHash.of("one"))).isFalse();
    assertThat(fewer.accepts(PasswordHash.of("two"))).isTrue();
    assertThat(user("off nopass").accepts(PasswordHash.of("one"))).isFalse();
  }

  private static User user(String rules) throws AccessRuleException {
    return UserRules.apply(NOBODY, List.of(rules.split(" ")), false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db=2,1,2 | resetchannels db=1,2 -@all",
        "resetdbs | resetchannels resetdbs -@all",
        "db=1 alldbs | resetchannels -@all",
        "db=1 reset | resetchannels -@all"
      })
  void databaseRulesAreListedOnlyIfTheyRestrict(String rules, String listed) throws Exception {
    assertThat(user(rules).rights()).isEqualTo(listed);
  }
}
