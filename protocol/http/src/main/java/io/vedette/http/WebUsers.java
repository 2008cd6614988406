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

  /** Takes ownership of the users. The caller must not modify them afterwards. */
  public WebUsers(Users users) {
    this.users = users;
    this.shared = new UserReplication(users, (name, rules) -> {});
  }

  /**
   * Creates an instance with only the user {@code default}.
   *
   * @param latin1 its password, one char per byte; empty for none
   */
  public static WebUsers withPassword(String latin1) {
    return new WebUsers(Users.withPassword(latin1));
  }

  /** Applies replicated changes and deletions of users. */
  public synchronized void applyRemoteChanges(Map<String, String> rules) {
    shared.applyRemoteChanges(rules);
  }

  /** Returns the user if the password is correct. */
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
