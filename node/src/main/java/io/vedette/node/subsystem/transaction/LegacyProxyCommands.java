package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers proxies of data format 3, which coordinate transactions themselves, during a rolling
 * upgrade. They can finish transactions that a master of their release began, but not begin any.
 */
final class LegacyProxyCommands {
  private static final int ID = 2;
  private static final int FIRST_VALUE = 3;
  private static final int WORDS_PER_VALUE = 3;
  private static final int RESP2 = 2;

  private final TransactionContext context;
  private final TransactionParticipant participant;

  LegacyProxyCommands(TransactionContext context, TransactionParticipant participant) {
    this.context = context;
    this.participant = participant;
  }

  void register(Commands commands) {
    commands
        .register("vedette|lend", LegacyProxyCommands::refuse)
        .register("vedette|run", LegacyProxyCommands::refuse)
        .register("vedette|runscripts", LegacyProxyCommands::refuse)
        .register("vedette|repay", this::commit)
        .register("vedette|outcome", this::outcome)
        // The record stays until its participants have acknowledged it in the current protocol.
        .register("vedette|forget", x -> x.reply().ok());
  }

  private static void refuse(Execution x) {
    throw new CommandError(TransactionErrors.retry("the proxy runs an earlier release"));
  }

  /**
   * Queues the decision. The error keeps the proxy from dropping the coordinator's commit record
   * before this shard has made the decision durable.
   */
  private void commit(Execution x) {
    x.requireUnlimitedUser();
    String id = x.text(ID);
    List<KeyValue> values = new ArrayList<>();
    for (int i = FIRST_VALUE; i + WORDS_PER_VALUE <= x.argumentCount(); i += WORDS_PER_VALUE) {
      DatabaseKey key =
          new DatabaseKey(Operation.DATABASE_OF_LOCK, RespArrayBuilder.text(x.copy(i)));
      values.add(new KeyValue(key, x.integer(i + 1), x.copy(i + 2)));
    }
    byte[] operations = Operation.encode(new CommitRecord.Legacy(id, values).operations());
    Lock lock = context.locks.get(id);
    if (lock != null) {
      PeerMessage commit = new PeerMessage.Commit(id, true, RESP2, ConfirmPolicy.NO, operations);
      context.post(() -> participant.on(lock.coordinator(), commit));
    }
    refuse(x);
  }

  private void outcome(Execution x) {
    x.requireUnlimitedUser();
    RespArrayBuilder words = new RespArrayBuilder();
    if (x.keyspace().commitRecords().get(x.text(ID)) instanceof CommitRecord.Legacy record) {
      record.values().forEach(value -> value.addTo(words));
    }
    // The proxy waits for the replicas next, which then covers an inherited record too.
    context.logBarrier();
    x.reply().raw(words.toBytes());
  }
}
