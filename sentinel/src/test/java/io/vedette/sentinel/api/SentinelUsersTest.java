package io.vedette.sentinel.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.User;
import io.vedette.auth.file.AclFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentinelUsersTest {
  private final SentinelUsers users = new SentinelUsers("secret", () -> 0, () -> 0);

  @Test
  void theSentinelsDefaultUserIsNeitherPublishedNorOverwritten() throws AccessRuleException {
    Map<String, String> told = new HashMap<>();
    users.setChangeListener(told::put);
    users.all().set("anna", List.of("on", "nopass"));
    users.publishChanges();
    assertThat(told).containsOnlyKeys("anna");
    User before = users.all().defaultUser().user();
    assertThat(
            users.applyRemoteChanges(
                Map.of(User.DEFAULT, "on nopass ~* &* +@all", "bob", "on nopass")))
        .isTrue();
    assertThat(users.all().defaultUser().user()).isEqualTo(before);
    assertThat(users.all().find("bob")).isNotNull();
  }

  @Test
  void anAclFileKeepsThePasswordUnlessItDefinesTheDefaultUser(@TempDir Path directory)
      throws IOException {
    SentinelUsers loaded = new SentinelUsers("secret", () -> 0, () -> 0);
    Path file = directory.resolve("users.acl");
    loaded.useFile(new AclFile(Files.writeString(file, "user default-reader on")));
    assertThat(loaded.authenticator().isRequired()).isTrue();
    loaded.useFile(new AclFile(Files.writeString(file, "user default on nopass")));
    assertThat(loaded.authenticator().isRequired()).isFalse();
  }
}
