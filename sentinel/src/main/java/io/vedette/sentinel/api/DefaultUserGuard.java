package io.vedette.sentinel.api;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AccessGuard;
import io.vedette.auth.login.Authenticator;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.Set;

/**
 * Protects a database from the clients of a sentinel that has no password of its own. Any client
 * can run the commands for discovery. Every other command needs the password and the permission of
 * the database's user {@code default}, as on a proxy. Clients that authenticate as another user or
 * as a cluster member are not affected.
 */
final class DefaultUserGuard {
  /** Commands that change only the client's own connection, and that reveal no secret. */
  private static final Set<String> PUBLIC_COMMANDS =
      Set.of(
          "acl|whoami",
          "auth",
          "client|getname",
          "client|help",
          "client|id",
          "client|info",
          "client|maint_notifications",
          "client|no-evict",
          "client|setinfo",
          "client|setname",
          "command",
          "hello",
          "info",
          "ping",
          "psubscribe",
          "punsubscribe",
          "quit",
          "reset",
          "role",
          "sentinel|ckquorum",
          // A cluster's sentinel implements only SENTINEL CONFIG GET, which omits passwords.
          "sentinel|config",
          "sentinel|get-master-addr-by-name",
          "sentinel|help",
          "sentinel|is-master-down-by-addr",
          "sentinel|master",
          "sentinel|masters",
          "sentinel|myid",
          "sentinel|pending-scripts",
          "sentinel|problems",
          "sentinel|survives",
          "sentinel|replicas",
          "sentinel|sentinels",
          "sentinel|slaves",
          "sentinel|topology",
          "subscribe",
          "unsubscribe");

  private final Authenticator authenticator;
  private final AccessGuard access;

  /** The account of clients that have sent the database's password. */
  private final Account authenticated = Users.member();

  private User databaseUser = authenticated.user();

  /** Creates a guard that permits everything until {@link #setDatabaseUser} is called. */
  DefaultUserGuard(Authenticator authenticator, AccessGuard access) {
    this.authenticator = authenticator;
    this.access = access;
  }

  void setDatabaseUser(User user) {
    databaseUser = user;
    authenticator.delegateDefaultPassword(user, authenticated);
  }

  /** Returns the user whose permissions apply to a client's commands that are not public. */
  User effectiveUser(SentinelSession session) {
    return isDefaultUser(session) ? databaseUser : session.account().user();
  }

  /** Returns the error for a command that the client may not run, or null if it may. */
  Refusal refusal(SentinelSession session, CommandSpec spec, CommandBatch batch) {
    if (!isDefaultUser(session) || PUBLIC_COMMANDS.contains(spec.name())) {
      return null;
    }
    boolean isOpen = databaseUser.enabled() && databaseUser.needsNoPassword();
    if (!isOpen && session.account() != authenticated) {
      return Refusal.of(
          ErrorCode.NOAUTH,
          "Authentication required. '" + spec.name() + "' needs the password of a database user.");
    }
    AclDenial denial = databaseUser.isUnlimited() ? null : databaseUser.denial(spec, batch, 0, 0);
    if (denial == null) {
      return null;
    }
    access.logDenial(session, denial, DenialLog.Context.TOPLEVEL);
    return denial.toRefusal(User.DEFAULT);
  }

  private boolean isDefaultUser(SentinelSession session) {
    return session.account() == authenticated
        || session.account() == authenticator.users().defaultUser();
  }
}
