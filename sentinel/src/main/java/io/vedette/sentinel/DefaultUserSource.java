package io.vedette.sentinel;

import io.vedette.auth.acl.User;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.DataDirectory;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlTransport;
import io.vedette.http.WebUsers;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.api.SentinelPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Keeps the user {@code default} of a sentinel's ports up to date.
 *
 * @param password empty if the sentinel has no {@code requirepass}
 */
record DefaultUserSource(DatabaseDefaultUser database, Optional<SentinelPassword> password) {
  private static final String HISTORY_SUBJECT = "password-history";

  static DefaultUserSource of(SentinelSettings settings, DataDirectory dir) {
    return new DefaultUserSource(
        new DatabaseDefaultUser(
            settings.get(SentinelSettings.AUTH_PASS), LwwStore.in(dir.file("default-user"))),
        Optional.of(settings.get(LoginDirectives.REQUIREPASS))
            .filter(it -> !it.isEmpty())
            .map(it -> new SentinelPassword(it, LwwStore.in(dir.file("shared-password")))));
  }

  /**
   * Follows the database's user. Sentinels also exchange its earlier passwords, so that one with an
   * empty directory recognizes a retired password in its file. Call this before the control port
   * opens.
   */
  void follow(ControlTransport control, List<Endpoint> sentinels) {
    password.ifPresent(own ->
        control
            .queries()
            .answer(
                HISTORY_SUBJECT,
                _ -> CompletableFuture.completedFuture(String.join("\n", own.history()))));
    database.follow(
        control,
        sentinels,
        peer -> password.ifPresent(own -> requestPasswordHistory(control, peer, own)));
  }

  private void requestPasswordHistory(
      ControlTransport control, Endpoint peer, SentinelPassword own) {
    control
        .queries()
        .ask(peer, HISTORY_SUBJECT, "")
        .whenComplete((reply, failure) -> {
          if (failure == null) {
            database.onHistory(own, reply.lines().toList());
          } else if (failure instanceof TimeoutException && control.openPeers().contains(peer)) {
            requestPasswordHistory(control, peer, own);
          }
        });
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
