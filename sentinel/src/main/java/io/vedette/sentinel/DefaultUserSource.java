package io.vedette.sentinel;

import io.vedette.auth.acl.User;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.wire.LwwStore;
import io.vedette.http.WebUsers;
import io.vedette.sentinel.api.SentinelPort;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the user {@code default} of a sentinel's ports up to date.
 *
 * @param password empty if the sentinel has no {@code requirepass}
 */
record DefaultUserSource(DatabaseDefaultUser database, Optional<SentinelPassword> password) {
  static DefaultUserSource of(SentinelSettings settings, Path dir) {
    return new DefaultUserSource(
        new DatabaseDefaultUser(
            settings.get(SentinelSettings.AUTH_PASS), LwwStore.in(dir.resolve("default-user"))),
        Optional.of(settings.get(LoginDirectives.REQUIREPASS))
            .filter(it -> !it.isEmpty())
            .map(it -> new SentinelPassword(it, LwwStore.in(dir.resolve("shared-password")))));
  }

  void connect(SentinelPort port) {
    subscribe(password.isPresent() ? port::replaceDefaultUser : port::setDatabaseDefaultUser);
  }

  void connect(WebUsers users) {
    subscribe(user -> users.applyRemoteChanges(Map.of(User.DEFAULT, user.rules())));
  }

  private void subscribe(Consumer<User> listener) {
    password.ifPresentOrElse(
        it -> database.subscribeIfShared(it, listener), () -> database.subscribe(listener));
  }
}
