package io.vedette.sentinel.api;

import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AccessGuard;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The ACL users of the Sentinel API. They are the database's users, except for {@code default},
 * which has the password from the sentinel's configuration until the database replaces it. Without
 * such a password, {@link DefaultUserGuard} restricts it.
 */
final class SentinelUsers {
  /** Refusals that ACL LOG keeps. */
  private static final int MAX_REFUSALS = 128;

  private final Users users = new Users();
  private final Authenticator authenticator = new Authenticator(users, new AuthRateLimiter());
  private final DenialLog denials = new DenialLog();
  private final UserReplication shared;
  private final AccessGuard access;
  private final DefaultUserGuard defaultUserGuard;
  private BiConsumer<String, String> outlet = (name, rules) -> {};

  /**
   * Knows no other user yet.
   *
   * @param password of the user {@code default}; empty if it needs none
   * @param clockMs monotonic clock
   */
  SentinelUsers(String password, LongSupplier clockMs, LongSupplier unixClockMs) {
    denials.maxEntries(MAX_REFUSALS);
    access = new AccessGuard(denials, clockMs, unixClockMs);
    defaultUserGuard = new DefaultUserGuard(authenticator, access);
    authenticator.password(password);
    // From now on, for the password is nobody else's business.
    shared = new UserReplication(users, (name, rules) -> outlet.accept(name, rules));
  }

  void setMaxDenials(long maximum) {
    denials.maxEntries(maximum);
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

  /** Tells of changes that are made here. */
  void setChangeListener(BiConsumer<String, String> others) {
    outlet = others;
  }

  /** Users were changed here. */
  void publishChanges() {
    shared.publishChanges();
  }

  /** Replaces the local user {@code default} with the database's; returns whether it differed. */
  boolean replaceDefaultUser(User user) {
    return shared.applyRemoteChanges(Map.of(User.DEFAULT, user.rules()));
  }

  /** Takes over changes that were made anywhere; says whether there were any. */
  boolean applyRemoteChanges(Map<String, String> rules) {
    Map<String, String> others = new HashMap<>(rules);
    others.remove(User.DEFAULT);
    return shared.applyRemoteChanges(others);
  }
}
