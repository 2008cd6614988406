package io.vedette.sentinel.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DefaultUserGuardTest {
  private static final String DISCOVER = "SENTINEL GET-MASTER-ADDR-BY-NAME shard-0";

  @AutoClose private ApiFixture fixture;
  @AutoClose private RespProbe client;

  private void start(String rules) throws IOException {
    fixture = new ApiFixture("", 100);
    setRules(rules);
    client = fixture.connect();
  }

  private void setRules(String rules) {
    fixture.api.setDatabaseDefaultUser(Users.with(User.DEFAULT, rules).user());
  }

  @Test
  void onlyTheDatabasePasswordAuthenticates() throws IOException {
    start("on >secret ~* &* +@all");
    assertThat(client.call("AUTH wrong")).contains("WRONGPASS");
    assertThat(client.call("HELLO 3 AUTH default wrong")).contains("WRONGPASS");
    assertThat(client.call("ACL USERS")).contains("NOAUTH");
    assertThat(client.call(DISCOVER)).contains("7001");
    assertThat(client.call("AUTH secret")).contains("OK");
    assertThat(client.call("ACL USERS")).contains("default");
    client.call("RESET");
    assertThat(client.call("ACL USERS")).contains("NOAUTH");
  }

  @Test
  void aClientMustAuthenticateAgainAfterAPasswordIsSet() throws IOException {
    start("on nopass ~* &* +@all");
    assertThat(client.call("AUTH default anything")).contains("OK");
    setRules("on >secret ~* &* +@all");
    // Once the event loop accepts a later connection, it has applied the rules.
    try (RespProbe later = fixture.connect()) {
      later.call("PING");
    }
    assertThat(client.call("ACL USERS")).contains("NOAUTH");
  }

  @Test
  void thePermissionsOfTheDatabaseUserApplyExceptToDiscovery() throws IOException {
    start("on >secret ~* +get +config|set");
    client.call("AUTH secret");
    assertThat(client.call("ACL SETUSER extra")).contains("NOPERM");
    assertThat(client.call("CONFIG SET backup-destination elsewhere")).contains("NOPERM");
    assertThat(client.call(DISCOVER)).contains("7001");
  }

  @Test
  void aDisabledUserPermitsOnlyDiscovery() throws IOException {
    start("off nopass ~* &* +@all");
    client.call("AUTH default anything");
    assertThat(client.call("SENTINEL FAILOVER shard-0")).contains("NOAUTH");
    assertThat(client.call(DISCOVER)).contains("7001");
  }

  @Test
  void overridesNeedThePermissionsForConfigGetAndSet() throws IOException {
    start("on nopass ~* +@all -config|set -config|get");
    assertThat(client.call("CONFIG UNSET maxclients")).contains("NOPERM");
    assertThat(client.call("CONFIG OVERRIDES")).contains("NOPERM");
  }
}
