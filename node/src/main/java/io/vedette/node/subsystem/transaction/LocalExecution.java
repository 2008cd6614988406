package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Operation;
import io.vedette.store.type.stream.StreamPlaceholder;
import java.util.List;
import java.util.Map;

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

  /** Ends a run that must be repeated after the participants have reserved memory. */
  static final String UNRESERVED = "a participant has not reserved memory for the commit";

  /** Runs the steps. To be called inside {@link InternalCommands#run}. */
  static LocalExecution run(
      TransactionContext context,
      Session session,
      TransactionSteps steps,
      TransactionPlan plan,
      TransactionLocks locks,
      MemoryReservation memory) {
    RemoteKeyspace remote = locks.remote();
    SpeculativeExecution speculation = context.speculation;
    EffectRouter router = new EffectRouter(context, steps, remote, locks.fullShards(), memory);
    boolean isLocal = remote.values().isEmpty() && steps.queries().isEmpty();
    speculation.beginCoordinated(
        isLocal ? null : router, steps.scriptWriteRefusal(), remote.values().size());
    remote.values().forEach(value -> install(context, speculation, value));
    context.copy.events().setFilter(isLocal ? null : router);
    if (steps.isSplitGroupRead()) {
      checkGroupRead(context, session, steps, remote);
    }
    byte[][] replies = new byte[steps.all().size()][];
    // Add the participants' steps first, because that can fail, and a local FLUSHDB that has
    // already run cannot be rolled back.
    for (int i = 0; i < replies.length; i++) {
      if (!plan.isOnCoordinator(i)) {
        router.addStep(steps.all().get(i));
      }
    }
    requireMemory(speculation, router, locks);
    for (int i = 0; i < replies.length; i++) {
      TransactionStep step = steps.all().get(i);
      if (speculation.isDoomed() && !speculation.tryContinue(step.spec())) {
        break;
      }
      if (plan.isOnCoordinator(i)) {
        session.select(step.database());
        replies[i] = call(context, session, step, steps.killedScripts());
      }
    }
    requireMemory(speculation, router, locks);
    List<DatabaseKey> written = speculation.isDoomed() ? speculation.writtenKeys() : List.of();
    context.copy.events().setFilter(null);
    Operation time = CommitAnnotations.time(context.copy.keyspace().nowMs());
    router.operations().values().forEach(operations -> operations.addFirst(time));
    return new LocalExecution(speculation.end(), replies, router.operations(), written);
  }

  private static byte[] call(
      TransactionContext context,
      Session session,
      TransactionStep step,
      Map<TransactionStep, byte[]> killed) {
    if (!killed.isEmpty() && killed.containsKey(step)) {
      return killed.get(step);
    }
    byte[] reply = context.commands.call(session, step.batch(), step.index(), step.spec());
    if (step.spec().runsScript()
        && reply.length > 0
        && reply[0] == '-'
        && RespArrayBuilder.text(reply).startsWith("-ERR Script killed by user")) {
      killed.put(step, reply);
    }
    return reply;
  }

  private static void requireMemory(
      SpeculativeExecution speculation, EffectRouter router, TransactionLocks locks) {
    if (speculation.isDoomed()) {
      return;
    }
    for (String shard : router.operations().keySet()) {
      if (!locks.hasMemoryFor(shard, router.reservationBytes(shard))) {
        speculation.fail(UNRESERVED);
      }
    }
  }

  /**
   * Checks all streams of an XREADGROUP in advance, because it must deliver nothing if one of them
   * lacks the group.
   */
  private static void checkGroupRead(
      TransactionContext context, Session session, TransactionSteps steps, RemoteKeyspace remote) {
    Keyspace keyspace = context.copy.keyspace();
    int database = steps.all().getFirst().database();
    for (KeyValue value : remote.values()) {
      byte[] key = value.key().bytes();
      if (StreamPlaceholder.omitsGroups(keyspace.database(database).peek(key, 0, key.length))) {
        return;
      }
    }
    Execution x = new Execution(keyspace, null, new ReplyBuffer(), _ -> {});
    session.select(database);
    x.begin(steps.commands(), 0, steps.all().getFirst().spec(), session, keyspace.nowMs());
    try {
      StreamPlaceholder.checkGroupRead(x);
    } catch (CommandError e) {
      context.speculation.fail(e.getMessage());
    }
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
