package io.vedette.node.part.loan;

import io.vedette.node.engine.CarriedCommands;
import io.vedette.node.engine.CommandGate;
import io.vedette.node.engine.Copy;
import io.vedette.node.engine.LentKeys;
import io.vedette.node.engine.WriteStream;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.LackedKeys;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import io.vedette.store.loan.Loan;
import io.vedette.store.loan.LoanBook;
import io.vedette.store.loan.LoanNews;
import io.vedette.store.loan.Outcome;
import io.vedette.store.loan.Outcome.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The commands by which a proxy has one shard execute what needs keys of several. Every step is in
 * the stream, so that whoever is master next goes on with it. Shard's thread only.
 */
final class LoanCommands {
  private static final byte[] REPLCONF = "REPLCONF".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] CAPA = "capa".getBytes(StandardCharsets.US_ASCII);
  private static final int ID = 2;
  private static final int LENT_TO = 3;
  private static final int LENT_FOR = 4;
  private static final int LENT_KEYS = 5;
  private static final int RUN_FOR = 3;
  private static final int REPAID_KEYS = 3;

  private final Copy copy;
  private final LoanBook book;
  private final WriteStream stream;
  private final KeyValues keys;
  private final LentKeys lent;

  /** Whose connections have keys to read them: replicas need not know of these. */
  private final Map<String, Session> reading = new HashMap<>();

  /** Slots of which no more keys are lent, since they are about to change hands. */
  private SlotSet reserved = SlotSet.NONE;

  LoanCommands(Copy copy, LentKeys lent) {
    this.copy = copy;
    this.book = copy.keyspace().loans();
    this.stream = copy.the(WriteStream.class);
    this.keys = new KeyValues(copy);
    this.lent = lent;
  }

  void register(Commands commands) {
    commands
        .register("vedette|lend", this::lend)
        .register("vedette|run", this::run)
        .register("vedette|runscripts", this::run)
        .register("vedette|repay", this::repay)
        .register("vedette|outcome", this::outcome)
        .register("vedette|forget", this::forget);
  }

  /** Says of which slots no keys may be lent for now. */
  void reserve(SlotSet slots) {
    reserved = slots;
  }

  private static CommandError again(String reason) {
    return new CommandError(ProxyCommands.AGAIN + " " + reason);
  }

  private void tell(int database, byte[] entry) {
    stream.appendCommand(database, REPLCONF, CAPA, LoanNews.inStream(entry));
  }

  // ---- at the shard that lends

  private void lend(Execution x) {
    if (x.session().proxy() == null || !copy.clients().isConnected(x.session())) {
      throw new CommandError(ProxyCommands.STALE_PROXY + " no handshake on this connection");
    }
    if (isVoid(x)) {
      return;
    }
    List<byte[]> names = new ArrayList<>();
    for (int i = LENT_KEYS; i < x.argumentCount(); i++) {
      int slot = Slots.slotOf(x.bytes(), x.offset(i), x.length(i));
      if (!copy.state().owns(slot) || reserved.contains(slot)) {
        throw again("slot " + slot + " is changing hands");
      }
      names.add(x.copy(i));
    }
    String id = x.text(ID);
    if (book.loan(id) != null) {
      throw new CommandError("ERR there is such a loan already");
    }
    int database = x.session().db();
    boolean isForWrites = x.is(LENT_FOR, ProxyCommands.FOR_WRITES);
    Loan loan = new Loan(id, x.text(LENT_TO), database, isForWrites, names);
    ReplyBuffer reply = x.reply();
    reply.array(names.size() * Change.WORDS);
    for (byte[] name : names) {
      tell(reply, keys.read(database, name));
    }
    book.lend(loan);
    if (loan.isForWrites()) {
      tell(database, LoanNews.lent(loan));
    } else {
      reading.put(id, x.session());
    }
  }

  /** Whether keys have changed that the client watches here; it does so no longer. */
  private static boolean isVoid(Execution x) {
    boolean isBroken = x.session().watches().isBroken();
    x.session().watches().clear();
    if (isBroken) {
      x.reply().nullArray();
    }
    return isBroken;
  }

  private static void tell(ReplyBuffer reply, Change value) {
    List<byte[]> words = new ArrayList<>();
    value.addTo(words);
    words.forEach(reply::bulk);
  }

  private void repay(Execution x) {
    String id = x.text(ID);
    Loan loan = book.end(id);
    if (loan == null) {
      x.reply().integer(0);
      return;
    }
    int database = loan.database();
    stream.beginTransaction();
    for (Change change : Change.in(arguments(x, REPAID_KEYS), 0)) {
      if (loan.keys().stream().anyMatch(change::isOf)) {
        keys.write(database, change, true);
      }
    }
    if (loan.isForWrites()) {
      tell(database, LoanNews.ended(id));
    }
    reading.remove(id);
    stream.endTransaction();
    x.reply().integer(1);
    lent.repaid(x.session());
  }

  private static List<byte[]> arguments(Execution x, int from) {
    List<byte[]> words = new ArrayList<>();
    for (int i = from; i < x.argumentCount(); i++) {
      words.add(x.copy(i));
    }
    return words;
  }

  /** What a proxy borrowed to read it is here again when its connection ends. */
  void left(Session gone) {
    for (String id : List.copyOf(reading.keySet())) {
      if (reading.get(id) == gone) {
        reading.remove(id);
        book.end(id);
        lent.repaid(gone);
      }
    }
  }

  // ---- at the shard that borrows

  private void run(Execution x) {
    String id = x.text(ID);
    if (book.outcome(id) != null) {
      throw again("the keys are not lent any more");
    }
    if (isVoid(x)) {
      return;
    }
    boolean isForWrites = x.is(RUN_FOR, ProxyCommands.FOR_WRITES);
    Transaction transaction = transaction(x);
    BorrowedKeys borrowed =
        new BorrowedKeys(
            book,
            keys,
            x.session().db(),
            Change.in(arguments(x, LentKeys.COMMANDS + 1), 0),
            isForWrites,
            changes -> decide(x, new Outcome(id, copy.clock().wallMs(), false, changes)));
    transaction.frame(borrowed);
    x.reply().array(2);
    x.transactions().run(transaction);
    lent.lacked(x.session(), transaction.lacked() == null ? List.of() : transaction.lacked());
    if (transaction.lacked() != null) {
      throw new CommandError(LackedKeys.error(ProxyCommands.LACKING, transaction.lacked()));
    }
    x.reply().array(borrowed.changes().size() * Change.WORDS);
    borrowed.changes().forEach(change -> tell(x.reply(), change));
  }

  private Transaction transaction(Execution x) {
    CarriedCommands all =
        CarriedCommands.in(x.batch(), x.commandIndex(), LentKeys.COMMANDS, copy.commands());
    CommandBatch carried = all.batch();
    Transaction transaction = new Transaction();
    transaction.isOf(all.actor());
    for (int i = 0; i < carried.size(); i++) {
      CommandSpec spec = copy.commands().resolveNamed(carried, i);
      if (spec == null || copy.commands().handler(spec) == null) {
        throw new CommandError("ERR unknown command among those that borrow keys");
      }
      transaction.queue(spec, carried, i);
    }
    if (copy.state().lacksMemory() && transaction.anyHas(CommandFlag.DENYOOM)) {
      throw new CommandError(CommandGate.OOM);
    }
    return transaction;
  }

  private void decide(Execution x, Outcome outcome) {
    book.decide(outcome);
    tell(x.session().db(), LoanNews.decided(outcome));
  }

  private void outcome(Execution x) {
    String id = x.text(ID);
    if (book.outcome(id) == null) {
      // Who has the commands on the way to here will be refused.
      decide(x, new Outcome(id, copy.clock().wallMs(), true, List.of()));
    }
    List<Change> changes = book.outcome(id).changes();
    x.reply().array(changes.size() * Change.WORDS);
    changes.forEach(change -> tell(x.reply(), change));
  }

  private void forget(Execution x) {
    for (int i = ID; i < x.argumentCount(); i++) {
      forget(x.session().db(), x.text(i));
    }
    x.reply().ok();
  }

  /** All lenders know what became of their keys, or will never ask. */
  void forget(int database, String id) {
    if (book.outcome(id) != null) {
      book.forget(id);
      tell(database, LoanNews.forgotten(id));
    }
  }
}
