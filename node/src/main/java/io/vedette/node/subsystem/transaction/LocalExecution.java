package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.InternalCommands;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One run of a transaction's steps on the coordinator, with the shipped values in place.
 *
 * @param result how the run ended; unless it is complete, it had no effect
 * @param replies by step; null for the steps that participants execute
 * @param operations what each participant performs at commit
 * @param writtenKeys the coordinator's keys that an incomplete run wrote before it was rolled back
 */
record LocalExecution(
    SpeculativeExecution.Result result,
    byte[][] replies,
    Map<String, List<Operation>> operations,
    List<DatabaseKey> writtenKeys) {

  /** Runs the steps. To be called inside {@link InternalCommands#run}. */
  static LocalExecution run(
      TransactionContext context,
      Session session,
      TransactionSteps steps,
      TransactionPlan plan,
      RemoteKeyspace remote,
      Set<String> fullShards) {
    SpeculativeExecution speculation = context.speculation;
    EffectRouter router = new EffectRouter(context, steps, remote, fullShards);
    boolean isLocal = remote.values().isEmpty() && steps.queries().isEmpty();
    speculation.beginCoordinated(isLocal ? null : router, steps.scriptWriteRefusal());
    remote.values().forEach(value -> install(context, speculation, value));
    byte[][] replies = new byte[steps.all().size()][];
    // These come first because they can fail, and a FLUSHDB that has run cannot be rolled back.
    for (int i = 0; i < replies.length; i++) {
      if (!plan.isOnCoordinator(i)) {
        router.addStep(steps.all().get(i));
      }
    }
    for (int i = 0; i < replies.length; i++) {
      TransactionStep step = steps.all().get(i);
      if (speculation.isDoomed() && !speculation.tryContinue(step.spec())) {
        break;
      }
      if (plan.isOnCoordinator(i)) {
        session.select(step.database());
        replies[i] = context.commands.call(session, step.batch(), step.index(), step.spec());
      }
    }
    List<DatabaseKey> written = speculation.isDoomed() ? speculation.writtenKeys() : List.of();
    return new LocalExecution(speculation.end(), replies, router.operations(), written);
  }

  private static void install(
      TransactionContext context, SpeculativeExecution speculation, KeyValue value) {
    int database = value.key().database();
    speculation.install(
        context.copy.keyspace().database(database),
        value.key(),
        () -> context.commands.apply(database, InternalCommands.parse(value.toCommand()), 0));
  }
}
