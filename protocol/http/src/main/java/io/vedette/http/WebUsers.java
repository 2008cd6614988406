package io.vedette.http;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.PasswordHash;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import java.util.Map;
import java.util.Optional;

/** The HTTP server's copy of the database's ACL users. Thread-safe. */
public final class WebUsers {
  private final Users users;
  private final UserReplication shared;

  /** Begins with these, which nobody else may change from now on. */
  public WebUsers(Users users) {
    this.users = users;
    this.shared = new UserReplication(users, (name, rules) -> {});
  }

  /**
   * Begins with the user {@code default} alone.
   *
   * @param latin1 its password, one byte a char; empty if it needs none
   */
  public static WebUsers withPassword(String latin1) {
    return new WebUsers(Users.withPassword(latin1));
  }

  /** Takes over what was changed: the rules of users, or word that they are deleted. */
  public synchronized void applyRemoteChanges(Map<String, String> rules) {
    shared.applyRemoteChanges(rules);
  }

  /** The user of this name if that is its password. */
  synchronized Optional<User> login(String name, byte[] password) {
    Account account = users.find(name);
    PasswordHash hash = PasswordHash.of(password, 0, password.length);
    return Optional.ofNullable(account).map(Account::user).filter(user -> user.accepts(hash));
  }

  /** Returns the user for a request without credentials; empty if a login is required. */
  synchronized Optional<User> withoutLogin() {
    return Optional.of(users.defaultUser().user())
        .filter(user -> user.enabled() && user.needsNoPassword());
  }
}
