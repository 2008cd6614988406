package io.vedette.node.subsystem.control.proxy;

import io.vedette.node.engine.blocking.ElementOffers;
import io.vedette.node.engine.execution.ProxiedBlockedClients;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.ValueType;

/**
 * Implements {@code VEDETTE AWAIT}, which a proxy sends for a client that blocks on keys in several
 * shards. It reports a key that has an element, without removing the element.
 */
final class AwaitCommand {
  private static final int ID = 2;
  private static final int TYPE = 3;
  private static final int FIRST_KEY = 4;

  private final ProxiedBlockedClients waits;
  private final ShardClock clock;

  AwaitCommand(ProxiedBlockedClients waits, ShardClock clock) {
    this.waits = waits;
    this.clock = clock;
  }

  void await(Execution x) {
    Session connection = waits.connectionOf(x.session());
    boolean isFirst = connection == x.session();
    ProxySocket proxy = connection.proxy();
    if (proxy == null) {
      throw ProxyHandlers.stale("no handshake on this connection");
    }
    long id = x.integer(ID);
    ValueType type =
        x.is(TYPE, "LIST") ? ValueType.LIST : x.is(TYPE, "ZSET") ? ValueType.ZSET : null;
    if (id < 0 || type == null) {
      throw CommandError.SYNTAX;
    }
    int key = firstWithElements(x, type, isFirst, connection);
    if (key > 0) {
      x.reply().integer(key - FIRST_KEY + 1);
      return;
    }
    if (isFirst) {
      proxy.markNextBlockable(id);
    }
    x.waitFor(new KeyWait(type, FIRST_KEY, x.argumentCount() - FIRST_KEY, 0));
  }

  /**
   * Offers an element of the first non-empty key; returns its argument index, or 0 if none.
   *
   * @param isFirst whether a key of the wrong type also counts. As in Redis, it fails only a client
   *     that is not blocked yet
   */
  private int firstWithElements(Execution x, ValueType type, boolean isFirst, Session connection) {
    ElementOffers offers = waits.offers();
    if (offers.isSilent(connection)) {
      return 0;
    }
    for (int i = FIRST_KEY; i < x.argumentCount(); i++) {
      byte[] key = x.copy(i);
      Object entry = x.db().peek(key, 0, key.length);
      boolean isOfType = entry != null && Entry.type(entry) == type;
      if (isOfType && offers.isLeft(x.session().db(), key, entry)) {
        offers.offer(connection, x.integer(ID), x.session().db(), key, clock.monotonicMs());
        return i;
      } else if (isFirst && entry != null && !isOfType) {
        return i;
      }
    }
    return 0;
  }
}
