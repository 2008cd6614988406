package io.vedette.node.subsystem.transaction.participant;

import io.vedette.node.subsystem.transaction.common.ProxyResults;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells a proxy when the keys of a refused command are unlocked, and keeps transactions from
 * locking them until the proxy has resent the command; see {@link ProxyCommands#RESERVE}. Confined
 * to the shard's thread.
 */
public final class KeyReservations {
  private static final int ID = 2;
  private static final int TIMEOUT = 3;
  private static final int FIRST_KEY = 4;
  private static final byte[] FREE = RespArrayBuilder.bytes(":1\r\n");
  private static final byte[] TIMED_OUT = RespArrayBuilder.bytes(":0\r\n");

  private record Ticket(Session connection, long id) {}

  private record Reservation(LockQueue.Request request, long sinceMs, long timeoutMs) {}

  private final TransactionContext context;
  private final ProxyResults results;
  private final Map<Ticket, Reservation> reservations = new LinkedHashMap<>();

  public KeyReservations(TransactionContext context, ProxyResults results) {
    this.context = context;
    this.results = results;
  }

  /** Handles {@code VEDETTE LOCKS}. */
  public static void announce(Execution x) {
    if (x.session().proxy() != null) {
      x.session().proxy().markRetriesLockedKeys();
    }
    x.reply().ok();
  }

  /** Handles {@code VEDETTE RESERVE}. */
  public void reserve(Execution x) {
    x.requireProxy();
    Ticket ticket = new Ticket(x.session(), x.integer(ID));
    long timeoutMs = x.integer(TIMEOUT);
    Set<String> keys = new LinkedHashSet<>();
    for (int i = FIRST_KEY; i < x.argumentCount(); i++) {
      keys.add(RespArrayBuilder.text(x.bytes(), x.offset(i), x.length(i)));
    }
    remove(ticket);
    LockQueue.Request request =
        context.queue.addReservation(
            new LockScope(keys, true), () -> results.send(ticket.connection, ticket.id, FREE));
    reservations.put(ticket, new Reservation(request, context.nowMs(), timeoutMs));
    x.reply().ok();
  }

  /** Handles {@code VEDETTE RELEASE}. */
  public void release(Execution x) {
    remove(new Ticket(x.session(), x.integer(ID)));
    x.reply().ok();
  }

  private void remove(Ticket ticket) {
    Reservation reservation = reservations.remove(ticket);
    if (reservation != null) {
      context.queue.remove(reservation.request);
    }
  }

  public void onClosed(Session connection) {
    reservations.keySet().stream()
        .filter(each -> each.connection == connection)
        .toList()
        .forEach(this::remove);
  }

  /**
   * Ends all reservations of a demoted master. Its proxies keep their sockets if it stays the
   * shard's master as a relay, and would otherwise wait for ever.
   */
  public void reset() {
    for (Ticket ticket : List.copyOf(reservations.keySet())) {
      end(ticket);
    }
  }

  private void end(Ticket ticket) {
    if (!reservations.get(ticket).request.isGranted()) {
      results.send(ticket.connection, ticket.id, TIMED_OUT);
    }
    remove(ticket);
  }

  public boolean isEmpty() {
    return reservations.isEmpty();
  }

  public void tick() {
    long nowMs = context.nowMs();
    for (Ticket ticket : reservations.keySet().stream().toList()) {
      Reservation reservation = reservations.get(ticket);
      if (nowMs - reservation.sinceMs >= reservation.timeoutMs) {
        end(ticket);
      }
    }
  }
}
