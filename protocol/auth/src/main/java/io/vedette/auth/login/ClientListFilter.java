package io.vedette.auth.login;

import io.vedette.auth.acl.Users;
import io.vedette.protocol.resp.ErrorReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Parses the filters of {@code CLIENT LIST} and {@code CLIENT KILL}. A client is selected if it
 * matches all of them. If a filter is repeated, the last one counts.
 */
final class ClientListFilter {
  private static final String NEGATION = "not-";

  /** The flags that Valkey accepts, including some that no client has here. */
  private static final String KNOWN_FLAGS = "ABEIMNOPRSTUbcdeirtux";

  private final Request x;
  private final ClientState me;
  private final Users users;
  private final long nowMs;
  private final boolean isKill;

  /** The index of the next unread argument. */
  private int next = 2;

  private ClientListFilter(Request x, ClientState me, Users users, long nowMs) {
    this.x = x;
    this.me = me;
    this.users = users;
    this.nowMs = nowMs;
    this.isKill = x.spec().ownName().equals("kill");
  }

  /**
   * Returns the combined filter of a request. KILL skips the caller unless SKIPME is NO.
   *
   * @param nowMs by the clock of {@link ClientState#connectedAtMs}
   */
  static Predicate<ClientState> parse(Request x, ClientState me, Users users, long nowMs) {
    return new ClientListFilter(x, me, users, nowMs).parse();
  }

  private Predicate<ClientState> parse() {
    Map<String, Predicate<ClientState>> filters = new HashMap<>();
    filters.put("skipme", client -> !isKill || client != me);
    while (next < x.argumentCount()) {
      String name = x.text(next++).toLowerCase(Locale.ROOT);
      if (next == x.argumentCount()) {
        throw Request.SYNTAX;
      }
      filters.put(name, filter(name, next++));
    }
    return client -> filters.values().stream().allMatch(filter -> filter.test(client));
  }

  private Predicate<ClientState> filter(String name, int value) {
    return switch (name) {
      case "skipme" -> skipMe(value);
      case "maxage" -> olderThan(value, name, ClientState::connectedAtMs);
      case "idle" -> olderThan(value, name, ClientState::lastActiveMs);
      default ->
          name.startsWith(NEGATION)
              ? negatable(name.substring(NEGATION.length()), value).negate()
              : negatable(name, value);
    };
  }

  private Predicate<ClientState> negatable(String name, int value) {
    String text = x.text(value);
    return switch (name) {
      case "id" -> withIds(value);
      case "type" -> ofType(text);
      case "user" -> ofUser(value);
      case "db" -> inDatabase(value);
      case "flags" -> withFlags(text);
      case "capa" -> withCapabilities(text);
      case "addr" -> equalTo(text, ClientState::remoteAddress);
      case "laddr" -> equalTo(text, ClientState::localAddress);
      case "ip" -> equalTo(text, client -> ClientAddress.host(client.remoteAddress()));
      case "name" -> equalTo(text, ClientState::name);
      case "lib-name" -> equalTo(text, ClientState::libraryName);
      case "lib-ver" -> equalTo(text, ClientState::libraryVersion);
      default -> throw Request.SYNTAX;
    };
  }

  /** An empty value matches no client, so that it cannot select all clients without a name. */
  private static Predicate<ClientState> equalTo(String text, Function<ClientState, String> field) {
    return client -> !text.isEmpty() && text.equals(field.apply(client));
  }

  private Predicate<ClientState> skipMe(int value) {
    boolean skip = x.is(value, "YES");
    if (!skip && !x.is(value, "NO")) {
      throw Request.SYNTAX;
    }
    return client -> !skip || client != me;
  }

  private Predicate<ClientState> olderThan(
      int value, String name, ToLongFunction<ClientState> sinceMs) {
    if (!x.isInteger(value)) {
      throw new ErrorReply("ERR " + name + " is not an integer or out of range");
    }
    long seconds = x.integer(value);
    if (seconds < 1) {
      throw new ErrorReply("ERR " + name + " should be greater than 0");
    }
    return client -> (nowMs - sinceMs.applyAsLong(client)) / 1000 >= seconds;
  }

  private Predicate<ClientState> withIds(int first) {
    Set<Long> ids = new HashSet<>();
    ids.add(id(first));
    while (next < x.argumentCount() && x.isInteger(next)) {
      ids.add(id(next++));
    }
    return client -> ids.contains(client.id());
  }

  private long id(int argument) {
    if (!x.isInteger(argument) || isKill && x.integer(argument) < 1) {
      throw new ErrorReply(
          isKill ? "ERR client-id should be greater than 0" : "ERR Invalid client ID");
    }
    return x.integer(argument);
  }

  private static Predicate<ClientState> ofType(String text) {
    String type =
        switch (text.toLowerCase(Locale.ROOT)) {
          case ClientState.NORMAL -> ClientState.NORMAL;
          case ClientState.PUBSUB -> ClientState.PUBSUB;
          case "master", "primary" -> "master";
          case "replica", "slave" -> "replica";
          default -> throw new ErrorReply("ERR Unknown client type '" + text + "'");
        };
    return equalTo(type, ClientState::type);
  }

  private Predicate<ClientState> ofUser(int value) {
    String name = x.latin1(value);
    if (users.find(name) == null) {
      throw new ErrorReply("ERR No such user '" + x.text(value) + "'");
    }
    return client -> client.userName().equals(name);
  }

  private Predicate<ClientState> inDatabase(int value) {
    if (!x.isInteger(value) || x.integer(value) < 0) {
      throw new ErrorReply("ERR DB is not an integer or out of range");
    }
    long database = x.integer(value);
    return client -> client.stats().db() == database;
  }

  private static Predicate<ClientState> withFlags(String wanted) {
    if (!containsAll(KNOWN_FLAGS, wanted)) {
      throw new ErrorReply("ERR Unknown flags found in the provided filter: " + wanted);
    }
    return client -> {
      String flags = client.flags();
      return containsAll(flags.isEmpty() ? "N" : flags, wanted);
    };
  }

  private static Predicate<ClientState> withCapabilities(String wanted) {
    if (!containsAll("r", wanted)) {
      throw new ErrorReply("ERR Unknown capa found in the provided filter: " + wanted);
    }
    return client -> wanted.isEmpty() || client.acceptsRedirects;
  }

  private static boolean containsAll(String flags, String wanted) {
    return wanted.chars().allMatch(flag -> flags.indexOf(flag) >= 0);
  }
}
