package io.vedette.node.engine;

import io.vedette.node.engine.KeyClaims.Claim;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import io.vedette.store.loan.LoanBook;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Has commands wait whose keys are at another shard for a moment. Who reads may read with others.
 * Keys are not lent past somebody who waits for them. Shard's thread only.
 */
public final class LentKeys {
  private static final String LEND = name(ProxyCommands.LEND);
  private static final String RUN = name(ProxyCommands.RUN);
  private static final String RUN_SCRIPTS = name(ProxyCommands.RUN_SCRIPTS);
  private static final int LENT_FOR = 4;

  /** Index of the commands that are to be executed with borrowed keys. */
  public static final int COMMANDS = 4;

  private final LoanBook book;
  private final Commands commands;
  private final WriteStream stream;
  private final Clients clients;
  private final Consumer<Client> resume;
  private final KeyClaims claims = new KeyClaims();

  /** By connection: keys that its scripts did not declare, and found to be lent. */
  private final Map<Session, List<byte[]>> missed = new HashMap<>();

  /** Whose return of keys was the last command; null: that was another one. */
  private Session repaid;

  public LentKeys(Copy copy) {
    this.book = copy.keyspace().loans();
    this.commands = copy.commands();
    this.stream = copy.the(WriteStream.class);
    this.clients = copy.clients();
    this.resume = copy.ports().resume();
    clients.onLeave(this::left);
  }

  private static String name(String subcommand) {
    return (ProxyCommands.VEDETTE + "|" + subcommand).toLowerCase(Locale.ROOT);
  }

  /** Whether any key is lent or waited for; replicas only keep account of loans. */
  boolean areAny() {
    return !(book.isEmpty() && claims.isEmpty()) && stream.isMaster();
  }

  /**
   * Keys are here again. Who asks for them anew right behind that keeps his turn: it is a script
   * that needs more keys, and would need yet others once anybody has come between.
   */
  public void repaid(Session by) {
    repaid = by;
    wake();
  }

  /**
   * Says which keys a connection's scripts lacked: their next try waits for those lent from here.
   */
  public void lacked(Session by, List<byte[]> keys) {
    List<byte[]> lent = keys.stream().filter(this::isLent).toList();
    if (lent.isEmpty()) {
      missed.remove(by);
    } else {
      missed.put(by, lent);
    }
  }

  private boolean isLent(byte[] key) {
    return book.isLent(key, 0, key.length, true);
  }

  /** Sees to it that nobody waits behind a client that does not go on in its turn. */
  public void tick() {
    claims.removeAbsent();
    wake();
  }

  private void left(Session gone) {
    missed.remove(gone);
    if (claims.remove(gone)) {
      wake();
    }
  }

  private void wake() {
    if (!claims.isEmpty()) {
      claims.inTurn().stream().map(clients::of).filter(Objects::nonNull).forEach(resume);
    }
  }

  /** Whether a command must wait for keys. */
  boolean hold(Session session, CommandSpec spec, CommandBatch batch, int command) {
    boolean keepsTurn = repaid == session;
    repaid = null;
    if (spec == null) {
      return false;
    }
    boolean isLoan = spec.name().equals(LEND);
    boolean areLent = concern(session, spec, batch, command, null);
    if (areLent || isLoan && !keepsTurn && !claims.isEmpty()) {
      Claim claim = new Claim(isLoan);
      concern(session, spec, batch, command, claim);
      if (areLent || claims.isAnyAhead(session, claim)) {
        claims.put(session, claim);
        return true;
      }
    }
    claims.remove(session);
    return false;
  }

  /**
   * Whether a command needs keys that are lent.
   *
   * @param claim gets all that it needs; null: nobody asks for that
   */
  private boolean concern(
      Session session, CommandSpec spec, CommandBatch batch, int command, Claim claim) {
    Transaction transaction = session.transaction();
    boolean carries = spec.name().equals(RUN) || spec.name().equals(RUN_SCRIPTS);
    boolean areLent = false;
    if (transaction != null) {
      int executed = spec.name().equals(Transaction.EXEC) ? transaction.size() : 0;
      for (int i = 0; i < executed; i++) {
        areLent |= areAmong(transaction.spec(i), transaction.commands(), i, claim);
      }
    } else if (carries && spec.accepts(batch.argumentCount(command))) {
      CommandBatch carried = CarriedCommands.in(batch, command, COMMANDS, commands).batch();
      for (int i = 0; i < carried.size(); i++) {
        areLent |= areAmong(commands.resolve(carried, i), carried, i, claim);
      }
      for (byte[] key : missed.getOrDefault(session, List.of())) {
        areLent |= isLent(key);
        if (claim != null) {
          claim.add(key, true);
        }
      }
    } else {
      areLent = areAmong(spec, batch, command, claim);
    }
    return areLent;
  }

  private boolean areAmong(CommandSpec spec, CommandBatch batch, int command, Claim claim) {
    if (spec == null || !spec.accepts(batch.argumentCount(command))) {
      return false;
    }
    if (spec.keySpecs().isEmpty()) {
      // FLUSHALL, SWAPDB ...
      boolean needsAll = spec.isWrite() && !spec.isInternal();
      if (needsAll && claim != null) {
        claim.addAll();
      }
      return needsAll && !book.isEmpty();
    }
    boolean writes =
        spec.name().equals(LEND)
            ? isForWrites(batch, command)
            : spec.mayReplicate() || spec.runsScript();
    boolean areLent = false;
    for (int key : spec.keysIn(batch, command, 0)) {
      int offset = batch.offset(command, key);
      areLent |= book.isLent(batch.bytes(), offset, batch.length(command, key), writes);
      if (claim != null) {
        claim.add(batch.copy(command, key, Integer.MAX_VALUE), writes);
      }
    }
    return areLent;
  }

  /** Whether LEND says that the keys may change. */
  private static boolean isForWrites(CommandBatch batch, int command) {
    int offset = batch.offset(command, LENT_FOR);
    int length = batch.length(command, LENT_FOR);
    return new String(batch.bytes(), offset, length, StandardCharsets.US_ASCII)
        .equals(ProxyCommands.FOR_WRITES);
  }
}
