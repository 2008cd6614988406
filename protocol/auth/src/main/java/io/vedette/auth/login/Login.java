package io.vedette.auth.login;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.User;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.RedisVersion;
import java.util.function.Supplier;

/** Implements {@code AUTH} and {@code HELLO}: authentication and protocol version negotiation. */
public final class Login {
  private static final ErrorReply WRONG_PASSWORD =
      new ErrorReply("WRONGPASS invalid username-password pair or user is disabled.");
  private static final ErrorReply TOO_MANY_GUESSES =
      new ErrorReply("ERR Too many failed AUTH attempts from your address. Try again in a second.");
  private static final ErrorReply NO_PASSWORD_SET =
      new ErrorReply(
          "ERR AUTH <password> called without any password configured for the default user. Are you"
              + " sure your configuration is correct?");
  private static final ErrorReply HELLO_NEEDS_AUTH =
      new ErrorReply(
          "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
              + " <proto> AUTH <user> <pass> option can be used to authenticate the client and"
              + " select the RESP protocol version at the same time");
  private static final ErrorReply NO_SUCH_PROTOCOL =
      new ErrorReply("NOPROTO unsupported protocol version");

  private final Authenticator authenticator;
  private final AccessGuard access;
  private final Supplier<RedisVersion> reportedVersion;
  private final Supplier<String> mode;
  private final Supplier<String> role;
  private final Supplier<String> zone;

  /**
   * @param mode the server mode that HELLO reports
   * @param role master or replica; null if the server has no role
   * @param zone the {@code availability-zone} that HELLO reports; empty to omit the field
   */
  public Login(
      Authenticator authenticator,
      AccessGuard access,
      Supplier<RedisVersion> reportedVersion,
      Supplier<String> mode,
      Supplier<String> role,
      Supplier<String> zone) {
    this.authenticator = authenticator;
    this.access = access;
    this.reportedVersion = reportedVersion;
    this.mode = mode;
    this.role = role;
    this.zone = zone;
  }

  /**
   * Handles AUTH.
   *
   * @param nowMs the time on any monotonic clock
   * @throws ErrorReply to reply with an error
   */
  public void auth(Request x, ClientState client, long nowMs) {
    switch (x.argumentCount()) {
      case 2 -> {
        if (!authenticator.expects(x.copy(1))) {
          throw NO_PASSWORD_SET;
        }
        login(x, client, User.DEFAULT, 1, nowMs);
      }
      case 3 -> login(x, client, x.latin1(1), 2, nowMs);
      default -> throw Request.SYNTAX;
    }
    x.reply().ok();
  }

  private void login(Request x, ClientState client, String user, int password, long nowMs) {
    String source = ClientAddress.host(client.remoteAddress());
    if (!authenticator.mayAttempt(source, nowMs)) {
      throw TOO_MANY_GUESSES;
    }
    Account account = authenticator.verify(user, x.copy(password));
    if (account == null) {
      authenticator.recordFailure(source, nowMs);
      access.logAuthFailure(client, x.latin1(0), user);
      throw WRONG_PASSWORD;
    }
    client.account(account);
    client.authenticated(true);
  }

  /**
   * Handles HELLO. Its options apply atomically, and the last of a repeated option wins.
   *
   * @param nowMs as for {@link #auth}
   * @throws ErrorReply to reply with an error
   */
  public void hello(Request x, ClientState client, long nowMs) {
    int version = x.argumentCount() > 1 ? version(x) : client.protocol();
    String name = null;
    int user = 0;
    for (int i = 2; i < x.argumentCount(); i++) {
      int more = x.argumentCount() - 1 - i;
      if (x.is(i, "AUTH") && more >= 2) {
        user = i + 1;
        i += 2;
      } else if (x.is(i, "SETNAME") && more >= 1) {
        name = ClientReplies.name(x, ++i, "Client names");
      } else {
        throw new ErrorReply("ERR Syntax error in HELLO option '" + x.text(i) + "'");
      }
    }
    if (user > 0) {
      login(x, client, x.latin1(user), user + 1, nowMs);
    }
    if (!client.authenticated()) {
      throw HELLO_NEEDS_AUTH;
    }
    if (name != null) {
      client.name(name);
    }
    client.protocol(version);
    x.reply().protocol(version);
    describe(x.reply(), client);
  }

  private static int version(Request x) {
    if (!x.isInteger(1)) {
      throw new ErrorReply("ERR Protocol version is not an integer or out of range");
    }
    long version = x.integer(1);
    if (version != 2 && version != 3) {
      throw NO_SUCH_PROTOCOL;
    }
    return (int) version;
  }

  private void describe(ReplyBuffer reply, ClientState client) {
    String zoneName = zone.get();
    reply.map(6 + (role == null ? 0 : 1) + (zoneName.isEmpty() ? 0 : 1));
    reply.bulk("server");
    reply.bulk("redis");
    reply.bulk("version");
    reply.bulk(reportedVersion.get().text());
    reply.bulk("proto");
    reply.integer(client.protocol());
    reply.bulk("id");
    reply.integer(client.id());
    reply.bulk("mode");
    reply.bulk(mode.get());
    if (role != null) {
      reply.bulk("role");
      reply.bulk(role.get());
    }
    reply.bulk("modules");
    reply.array(0);
    if (!zoneName.isEmpty()) {
      reply.bulk("availability_zone");
      reply.bulk(zoneName);
    }
  }
}
