package io.vedette.node.engine.admission;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import java.util.Set;

/**
 * Implements MULTI, EXEC, DISCARD, WATCH and UNWATCH, and the effect of a rejected command on an
 * open transaction.
 */
public final class TransactionCommands {
  private static final String EXEC = Transaction.EXEC;

  /** Commands that a transaction does not queue. */
  private static final Set<String> NOT_QUEUED =
      Set.of(EXEC, "discard", "multi", "watch", "quit", "reset");

  private TransactionCommands() {}

  public static void register(Commands commands) {
    commands
        .register("multi", TransactionCommands::multi)
        .register(EXEC, TransactionCommands::exec)
        .register("discard", TransactionCommands::discard)
        .register("watch", TransactionCommands::watch)
        .register("unwatch", TransactionCommands::unwatch);
  }

  /** Whether the command is executed even between MULTI and EXEC. */
  public static boolean runsAtOnce(CommandSpec spec) {
    return NOT_QUEUED.contains(spec.name());
  }

  /**
   * Fails any open transaction after a refused command, and returns the refusal to send.
   *
   * @param spec the refused command; null if unknown
   */
  public static Refusal recordRejection(CommandSpec spec, Session session, Refusal refusal) {
    Transaction transaction = session.transaction();
    if (spec != null && spec.name().equals(EXEC)) {
      end(session);
      return refusalOfExec(refusal);
    }
    if (transaction != null) {
      transaction.abort(refusal);
    }
    return refusal;
  }

  /** Wraps a refusal in EXECABORT, unless it tells the sender where or when to retry. */
  private static Refusal refusalOfExec(Refusal refusal) {
    if (refusal.is(ErrorCode.LOCKED) || refusal.retry() == ErrorCode.Retry.BY_CLUSTER_CLIENT) {
      return refusal;
    }
    String cause =
        refusal instanceof Refusal.NotExecuted(ErrorCode code, String reason)
                && code == ErrorCode.ERR
            ? reason
            : refusal.reply();
    return Refusal.of(ErrorCode.EXECABORT, "Transaction discarded because of: " + cause);
  }

  private static void multi(Execution x) {
    if (x.session().transaction() != null) {
      throw new CommandError("ERR MULTI calls can not be nested");
    }
    x.session().transaction(new Transaction());
    x.reply().ok();
  }

  private static void exec(Execution x) {
    Session session = x.session();
    Transaction transaction = session.transaction();
    if (transaction == null) {
      throw new CommandError("ERR EXEC without MULTI");
    }
    boolean broken = session.watches().isBroken();
    if (broken) {
      session.watches().reportReads(x.keyspace().listeners().accessListener());
    }
    transaction.setWatched(session.watches().size() > 0);
    end(session);
    if (transaction.isAborted()) {
      if (session.proxy() != null && transaction.isOutOfMemory()) {
        // The proxy has answered QUEUED, so this is the only error that its client sees.
        throw new CommandError(refusalOfExec(Refusals.OUT_OF_MEMORY).reply());
      }
      throw new CommandError("EXECABORT Transaction discarded because of previous errors.");
    }
    if (broken) {
      x.reply().nullArray();
    } else {
      x.transactions().run(transaction);
    }
  }

  private static void discard(Execution x) {
    if (x.session().transaction() == null) {
      throw new CommandError("ERR DISCARD without MULTI");
    }
    end(x.session());
    x.reply().ok();
  }

  private static void watch(Execution x) {
    if (x.session().transaction() != null) {
      throw new CommandError("ERR WATCH inside MULTI is not allowed");
    }
    // Once a watched key has changed, EXEC fails whatever else is watched.
    if (!x.session().watches().isChanged()) {
      for (int i = 1; i < x.argumentCount(); i++) {
        x.session().watches().add(x.db(), x.copy(i));
      }
    }
    x.reply().ok();
  }

  private static void unwatch(Execution x) {
    x.session().watches().clear();
    x.reply().ok();
  }

  private static void end(Session session) {
    session.transaction(null);
    session.watches().clear();
  }
}
