package io.vedette.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.importer.SettingsComparison.Advisory;
import io.vedette.cli.importer.SettingsComparison.Copyable;
import io.vedette.cli.importer.SettingsComparison.Finding;
import io.vedette.cli.importer.SettingsComparison.Server;
import io.vedette.cli.importer.SettingsComparison.Uncopyable;
import io.vedette.client.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsComparisonTest {
  private static final String DEFAULT = "user default on nopass sanitize-payload ~* &* +@all";
  private static final Reply DENIED = new Reply.Failure("NOPERM denied");

  private static Reply array(String... items) {
    return new Reply.Many(Stream.of(items).<Reply>map(Reply.Text::new).toList());
  }

  private static Server withUsers(String... lines) {
    return new Server(array(lines), Map.of());
  }

  private static Server withEvents(Reply reply) {
    Map<String, Reply> settings = new HashMap<>();
    SettingsComparison.DIRECTIVES.forEach(name -> settings.put(name, array(name, "same")));
    settings.put("notify-keyspace-events", reply);
    return new Server(array(), settings);
  }

  private static Server withEvents(String flags) {
    return withEvents(array("notify-keyspace-events", flags));
  }

  private static List<Finding> users(Server target, Server... masters) {
    return SettingsComparison.compareUsers(List.of(masters), target, Set.of("default", "admin"));
  }

  private static List<Finding> settings(Server target, Server... masters) {
    return SettingsComparison.compareSettings(List.of(masters), target);
  }

  @Test
  void copiesAMissingUserWithItsSelectors() {
    Server source = withUsers(DEFAULT, "user shop on #ab -@all (~log:* +get)");
    assertThat(users(withUsers(DEFAULT), withUsers(DEFAULT), source))
        .containsExactly(
            new Copyable(
                "the user 'shop'",
                "the user 'shop' is missing on the target",
                List.of("ACL SETUSER shop reset on #ab -@all (~log:* +get)".split(" "))));
  }

  @Test
  void ignoresHowAVersionListsTheSameUser() {
    Server redis6 = withUsers("user default on nopass ~* +@all", "user a on #ab #cd ~* +@all");
    assertThat(users(withUsers(DEFAULT, "user a on #cd #ab ~* &* +@all"), redis6)).isEmpty();
  }

  @Test
  void theOrderOfCommandRulesMatters() {
    Server source = withUsers(DEFAULT, "user a on -@all +@read -get");
    assertThat(users(withUsers(DEFAULT, "user a on -@all -get +@read"), source))
        .extracting(Finding::message)
        .containsExactly("the user 'a' has other passwords or rules on the target");
  }

  @Test
  void namesReservedUsersButDoesNotCopyThem() {
    Server source = withUsers("user default off &* -@all", "user admin on #ab &* +@all");
    assertThat(users(withUsers(DEFAULT, "user admin on #cd &* +@all"), source))
        .hasSize(2)
        .allMatch(finding -> finding instanceof Advisory && !finding.message().contains("#"));
  }

  @Test
  void doesNotChooseBetweenMastersThatDisagree() {
    Server one = withUsers(DEFAULT, "user a on #ab");
    assertThat(users(one, one, withUsers(DEFAULT, "user a on #cd")))
        .containsExactly(new Uncopyable("the user 'a' differs between the source's masters"));
    assertThat(settings(withEvents(""), withEvents("xE"), withEvents("")))
        .singleElement()
        .isInstanceOf(Uncopyable.class);
  }

  @Test
  void anUnreadableSourcePreventsTheCopy() {
    Server denied = new Server(DENIED, Map.of());
    assertThat(users(withUsers(DEFAULT), denied, denied))
        .containsExactly(new Uncopyable("cannot read the users of the source (NOPERM denied)"));
    assertThat(settings(withEvents(""), withEvents(array())))
        .singleElement()
        .isInstanceOf(Uncopyable.class);
  }

  @Test
  void aSourceWithoutAclsIsOnlyReported() {
    Server redis5 = new Server(new Reply.Failure("ERR unknown command `ACL`"), Map.of());
    assertThat(users(withUsers(DEFAULT), redis5)).singleElement().isInstanceOf(Advisory.class);
  }

  @Test
  void anUnreadableTargetPreventsTheCopy() {
    assertThat(users(new Server(DENIED, Map.of()), withUsers(DEFAULT)))
        .containsExactly(new Uncopyable("cannot read the users of the target (NOPERM denied)"));
    assertThat(settings(withEvents(DENIED), withEvents("")))
        .singleElement()
        .isInstanceOf(Uncopyable.class);
  }

  @Test
  void copiesASettingOnlyIfItsMeaningDiffers() {
    assertThat(settings(withEvents("Ex"), withEvents("xE"))).isEmpty();
    assertThat(settings(withEvents(""), withEvents("xE")))
        .containsExactly(
            new Copyable(
                "notify-keyspace-events",
                "notify-keyspace-events is 'xE' on the source, but '' on the target",
                List.of("CONFIG", "SET", "notify-keyspace-events", "xE")));
  }

  @Test
  void aRejectionHidesPasswordHashes() {
    Copyable user = new Copyable("the user 'a'", "", List.of());
    assertThat(SettingsComparison.describeRejection(user, "ERR near '#5e88' '+json.get'"))
        .isEqualTo("the target rejected the user 'a' (ERR near '#...' '+json.get')");
  }
}
