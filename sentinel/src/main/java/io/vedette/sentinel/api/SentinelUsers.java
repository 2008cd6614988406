package io.vedette.sentinel.api;

import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.file.AclFile;
import io.vedette.auth.login.AccessGuard;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The ACL users of the Sentinel API. They are the database's users, except for {@code default},
 * which has the password from the sentinel's configuration until the database replaces it. Without
 * such a password, {@link DefaultUserGuard} restricts it.
 */
final class SentinelUsers {
  private final Users users = new Users();
  private final Authenticator authenticator = new Authenticator(users, new AuthRateLimiter());
  private final DenialLog denials = new DenialLog();
  private final String password;
  private final UserReplication shared;
  private final AccessGuard access;
  private final DefaultUserGuard defaultUserGuard;
  private Optional<AclFile> file = Optional.empty();
  private BiConsumer<String, String> changePublisher = (name, rules) -> {};

  /**
   * Starts with only the user {@code default}.
   *
   * @param password that user's password; empty for none
   * @param clockMs a monotonic clock
   */
  SentinelUsers(String password, LongSupplier clockMs, LongSupplier unixClockMs) {
    this.password = password;
    access = new AccessGuard(denials, clockMs, unixClockMs);
    defaultUserGuard = new DefaultUserGuard(authenticator, access);
    authenticator.password(password);
    // Replication starts after the password is set, so that the password stays local.
    shared = new UserReplication(users, (name, rules) -> changePublisher.accept(name, rules));
  }

  void setMaxDenials(long maximum) {
    denials.maxEntries(maximum);
  }

  /** Loads the users from the file that ACL LOAD and ACL SAVE then use. */
  void useFile(AclFile aclFile) throws IOException {
    aclFile.loadInto(users, password);
    file = Optional.of(aclFile);
  }

  Optional<AclFile> file() {
    return file;
  }

  Users all() {
    return users;
  }

  Authenticator authenticator() {
    return authenticator;
  }

  AccessGuard access() {
    return access;
  }

  DefaultUserGuard defaultUserGuard() {
    return defaultUserGuard;
  }

  /** Sets the listener for local changes of users. */
  void setChangeListener(BiConsumer<String, String> others) {
    changePublisher = others;
  }

  /** Passes local changes to the change listener. */
  void publishChanges() {
    shared.publishChanges();
  }

  /** Replaces the local user {@code default} with the database's; returns whether it differed. */
  boolean replaceDefaultUser(User user) {
    return shared.applyRemoteChanges(Map.of(User.DEFAULT, user.rules()));
  }

  /** Applies replicated user rules; returns whether anything changed. */
  boolean applyRemoteChanges(Map<String, String> rules) {
    Map<String, String> others = new HashMap<>(rules);
    others.remove(User.DEFAULT);
    return shared.applyRemoteChanges(others);
  }
}
