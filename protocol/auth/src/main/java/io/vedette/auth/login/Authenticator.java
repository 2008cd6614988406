package io.vedette.auth.login;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.PasswordHash;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import java.util.List;
import java.util.function.Predicate;

/**
 * Verifies user names and passwords against the ACL users, and recognizes the passwords of other
 * cluster members. Not thread-safe.
 */
public final class Authenticator {
  private final Users users;
  private final AuthRateLimiter rateLimiter;
  private Predicate<byte[]> members = password -> false;

  /** The user whose passwords replace those of {@code default}, or null. */
  private User delegate;

  private Account delegateAccount;

  /** The users may change at any time after construction. */
  public Authenticator(Users users, AuthRateLimiter rateLimiter) {
    this.users = users;
    this.rateLimiter = rateLimiter;
  }

  /** Sets the check for cluster member passwords, which work regardless of the ACL users. */
  public void admitMembers(Predicate<byte[]> passwords) {
    members = passwords;
  }

  /**
   * Checks logins of the user {@code default} against another user's passwords, unless that user
   * needs none. This does not force clients to log in.
   *
   * @param account the account that a client gets for a correct password
   */
  public void delegateDefaultPassword(User user, Account account) {
    delegate = user.needsNoPassword() ? null : user;
    delegateAccount = account;
  }

  public Users users() {
    return users;
  }

  /**
   * Sets the password of the user {@code default}, as {@code requirepass} does. Authenticated
   * clients stay logged in.
   *
   * @param latin1 one char per byte; empty for no password
   */
  public void password(String latin1) {
    users.setDefaultPassword(latin1);
  }

  /** Whether new clients must log in before they may do anything. */
  public boolean isRequired() {
    User user = users.defaultUser().user();
    return !user.needsNoPassword() || !user.enabled();
  }

  /** Whether the user {@code default} has a password, so that AUTH makes sense without a name. */
  boolean hasPassword() {
    return delegate != null || !users.defaultUser().user().needsNoPassword();
  }

  /**
   * Like {@link #hasPassword}, but also true for a cluster member's password, which works even if
   * the default user has none.
   */
  public boolean expects(byte[] password) {
    return hasPassword() || members.test(password);
  }

  /** Assigns the user {@code default}, and authenticates the client if no password is needed. */
  public void onConnected(ClientState client) {
    client.account(users.defaultUser());
    client.authenticated(!isRequired());
  }

  /**
   * Logs a client in as the first enabled user that its verified certificate names. Without such a
   * user, the client stays the user {@code default}, and the failure is logged.
   *
   * @param names not empty
   */
  public void onCertificate(ClientState client, List<String> names, AccessGuard access) {
    for (String name : names) {
      Account account = users.find(name);
      if (account != null && account.user().enabled()) {
        client.account(account);
        client.authenticated(true);
        return;
      }
    }
    access.logCertificateFailure(client, names.getFirst());
  }

  /** Returns the user's account if the password is correct; otherwise null. */
  Account verify(String name, byte[] given) {
    Account account = users.find(name);
    PasswordHash password = PasswordHash.of(given, 0, given.length);
    if (name.equals(User.DEFAULT) && members.test(given)) {
      return Users.member();
    }
    if (name.equals(User.DEFAULT) && delegate != null) {
      return delegate.accepts(password) ? delegateAccount : null;
    }
    return account != null && account.user().accepts(password) ? account : null;
  }

  /** Whether a client from this address may try a password now. */
  boolean mayAttempt(String address, long nowMs) {
    return rateLimiter.allows(address, nowMs);
  }

  /** Records a failed login for rate limiting. */
  void recordFailure(String address, long nowMs) {
    rateLimiter.recordFailure(address, nowMs);
  }
}
