package io.vedette.auth.login;

import io.vedette.auth.acl.Users;
import io.vedette.protocol.resp.ErrorReply;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** Selects the clients that match the filters of {@code CLIENT LIST} and {@code CLIENT KILL}. */
final class ClientListFilter {
  private ClientListFilter() {}

  /** Those that LIST shows. */
  static Predicate<ClientState> shown(Request x) {
    if (x.argumentCount() == 2) {
      return client -> true;
    }
    if (x.argumentCount() == 4 && x.is(2, "TYPE")) {
      return ofType(x.text(3));
    }
    if (x.argumentCount() > 3 && x.is(2, "ID")) {
      Set<Long> ids = new HashSet<>();
      for (int i = 3; i < x.argumentCount(); i++) {
        if (!x.isInteger(i)) {
          throw new ErrorReply("ERR Invalid client ID");
        }
        ids.add(x.integer(i));
      }
      return client -> ids.contains(client.id());
    }
    throw Request.SYNTAX;
  }

  private static Predicate<ClientState> ofType(String text) {
    String type = text.toLowerCase(Locale.ROOT);
    return switch (type) {
      case ClientState.NORMAL, ClientState.PUBSUB, "master", "replica" ->
          client -> client.type().equals(type);
      case "slave" -> client -> client.type().equals("replica");
      default -> throw new ErrorReply("ERR Unknown client type '" + text + "'");
    };
  }

  /** Those that fit all options of KILL; not the one who asks, unless SKIPME says no. */
  static Predicate<ClientState> killed(Request x, ClientState me, Users users) {
    Predicate<ClientState> fits = client -> true;
    boolean skipMe = true;
    for (int i = 2; i < x.argumentCount(); i += 2) {
      if (i + 1 == x.argumentCount()) {
        throw Request.SYNTAX;
      }
      if (x.is(i, "SKIPME") && (x.is(i + 1, "YES") || x.is(i + 1, "NO"))) {
        skipMe = x.is(i + 1, "YES");
      } else {
        fits = fits.and(option(x, i, users));
      }
    }
    return skipMe ? fits.and(client -> client != me) : fits;
  }

  private static Predicate<ClientState> option(Request x, int option, Users users) {
    int value = option + 1;
    String text = x.text(value);
    if (x.is(option, "ID")) {
      long id = x.isInteger(value) ? x.integer(value) : 0;
      if (id < 1) {
        throw new ErrorReply("ERR client-id should be greater than 0");
      }
      return client -> client.id() == id;
    } else if (x.is(option, "ADDR")) {
      return client -> client.remoteAddress().equals(text);
    } else if (x.is(option, "LADDR")) {
      return client -> client.localAddress().equals(text);
    } else if (x.is(option, "TYPE")) {
      return ofType(text);
    } else if (x.is(option, "USER")) {
      String name = x.latin1(value);
      if (users.find(name) == null) {
        throw new ErrorReply("ERR No such user '" + text + "'");
      }
      return client -> client.userName().equals(name);
    }
    throw Request.SYNTAX;
  }
}
