package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.PipelineRun;
import io.vedette.node.proxy.client.PipelineRun.Kind;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.transaction.TransactionGroup;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.reads.KeyBuckets;
import io.vedette.protocol.resp.CommandBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Divides a client's pipeline into {@linkplain PipelineRun runs}, so that its commands take effect
 * in their order on several shards, with few round trips. There is one instance per event loop.
 */
final class PipelinePlanner {
  private static final int MIN_BULK_WRITES = 8;

  /**
   * From this many steps in sequence, one transaction is cheaper. It takes the round trips of two
   * writes, but also fsyncs, and the CPU time of several.
   */
  private static final int MIN_TRANSACTION_STEPS = 6;

  /** This many consecutive reads are cheaper outside a transaction. */
  private static final int MAX_READS_IN_TRANSACTION = 16;

  private static final int SET_OPTIONS_INDEX = 3;

  private static final Set<String> BULK_WRITES =
      Set.of(
          ("set setex psetex hset hmset sadd incr incrby incrbyfloat decr decrby hincrby"
                  + " hincrbyfloat expire pexpire expireat pexpireat")
              .split(" "));

  /** What a command can be part of. */
  private enum Type {
    /** A read whose keys' ages show whether its reply is still valid. */
    READ,
    BULK_WRITE,
    /** Any other command that a transaction can run. */
    KEYED,
    /** MULTI, EXEC, or a message, which is sent after the transaction. */
    WITHOUT_KEYS,
    OTHER
  }

  private final ProxyCore core;
  private final CommandTable table;
  private final RouteTable routes;
  private final Type[] types;

  /** By the bucket of its key, each write of the examined commands that may unblock a client. */
  private final Map<Character, CommandSpec> additions = new HashMap<>();

  PipelinePlanner(ProxyCore core, CommandTable table, RouteTable routes) {
    this.core = core;
    this.table = table;
    this.routes = routes;
    this.types = new Type[table.size()];
    for (int id = 0; id < types.length; id++) {
      types[id] = typeOf(table.byId(id));
    }
  }

  private Type typeOf(CommandSpec spec) {
    Route route = routes.of(spec);
    String name = spec.name();
    if (route == Route.PUBLISH || name.equals("multi") || name.equals("exec")) {
      return Type.WITHOUT_KEYS;
    } else if (route != Route.ONE_SHARD && route != Route.MANY_KEYS || spec.container() != null) {
      return Type.OTHER;
    } else if (BULK_WRITES.contains(name)) {
      return Type.BULK_WRITE;
    }
    // A change to a consumer group does not count as a change to its key.
    boolean showsConsumers = name.equals("xpending") || name.startsWith("xinfo");
    boolean isRead = spec.has(CommandFlag.READONLY) && !spec.mayReplicate() && !spec.runsScript();
    return isRead && !showsConsumers ? Type.READ : Type.KEYED;
  }

  private Type typeOf(CommandBatch batch, int command, CommandSpec spec) {
    Type type = spec == null ? Type.OTHER : types[spec.id()];
    return type == Type.BULK_WRITE && spec.name().equals("set") && hasCondition(batch, command)
        ? Type.KEYED
        : type;
  }

  /** Whether a SET has an option other than an expiry, such as NX, XX or GET. */
  private static boolean hasCondition(CommandBatch batch, int command) {
    int options = batch.argumentCount(command) - SET_OPTIONS_INDEX;
    if (options != 2) {
      return options != 0;
    }
    int first = Character.toUpperCase(batch.bytes()[batch.offset(command, SET_OPTIONS_INDEX)]);
    return first != 'E' && first != 'P';
  }

  /** Returns null for an invalid command. */
  private CommandSpec specOf(CommandBatch batch, int command) {
    CommandSpec spec =
        table.find(batch.bytes(), batch.offset(command, 0), batch.length(command, 0));
    return spec == null || spec.isContainer() || !spec.accepts(batch.argumentCount(command))
        ? null
        : spec;
  }

  void onStarted(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    session.run.onStarted(
        typeOf(batch, command, spec) == Type.BULK_WRITE && !session.transaction.isOpen());
  }

  /**
   * Begins the run that starts with a command. Returns false if the command must wait for the
   * replies to all earlier ones.
   */
  boolean tryBeginRun(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (!session.isAtomic()) {
      session.run.clear();
      return true;
    }
    // Even with one shard, because a slot migration can separate the commands in flight.
    session.run.begin(Kind.ORDERED, command + 1, false);
    if (core.routing().shards() == 1 || session.transaction.isOpen()) {
      return true;
    }
    Type type = typeOf(batch, command, spec);
    if (type == Type.OTHER) {
      // The client's queue orders neither subrequests nor the end of a wait.
      return routes.of(spec) == Route.BLOCKING
          ? session.isOnlyUsing(shardOf(batch, command, spec))
          : !spec.isForAllKeys() || !session.hasUnanswered();
    }
    if (type == Type.READ && session.reads() != null) {
      session.run.clear();
      return true;
    }
    if (type == Type.BULK_WRITE) {
      int end = endOf(Type.BULK_WRITE, batch, command, batch.size());
      int unanswered = session.unansweredCount();
      int earlier = Math.min(session.run.bulkWriteCount(), unanswered);
      if (earlier + end - command >= MIN_BULK_WRITES) {
        return tryBeginBulkLoad(session, batch, command, end, earlier == unanswered);
      }
    }
    if (mayUseTransaction(session) && routes.of(spec) != Route.PUBLISH) {
      if (command == 0 && session.queue().hasHeld()) {
        // A shared connection sends small batches. During this wait, they add up to a longer run.
        return false;
      }
      lookAhead(session, batch, command);
    }
    if (session.run.isTransaction()) {
      return !session.hasUnanswered();
    }
    if (type == Type.READ
        && !session.run.contains(command + 1)
        && core.atomicity().canValidateReads()) {
      return tryBeginReads(session, batch, command);
    }
    return true;
  }

  private int endOf(Type type, CommandBatch batch, int from, int limit) {
    int end = from;
    while (end < Math.min(limit, batch.size()) && typeOf(batch, end, specOf(batch, end)) == type) {
      end++;
    }
    return end;
  }

  private boolean tryBeginBulkLoad(
      ProxySession session, CommandBatch batch, int from, int end, boolean followsOnlyBulkWrites) {
    if (followsOnlyBulkWrites) {
      // The last write may announce the others. It starts the next run, which is ordered.
      if (end - from > 1) {
        session.run.begin(Kind.UNORDERED, end - 1, true);
      }
      return true;
    }
    for (int i = from; i < end; i++) {
      if (!session.isOnlyUsing(shardOf(batch, i, specOf(batch, i)))) {
        return false;
      }
    }
    session.run.begin(Kind.ORDERED, end, true);
    return true;
  }

  private boolean tryBeginReads(ProxySession session, CommandBatch batch, int from) {
    int firstShard = shardOf(batch, from, specOf(batch, from));
    boolean hasSeveralShards = false;
    int end = from;
    for (; end < batch.size() && end - from < TransactionGroup.MAX_MEMBERS; end++) {
      CommandSpec spec = specOf(batch, end);
      if (typeOf(batch, end, spec) != Type.READ) {
        break;
      }
      int shard = shardOf(batch, end, spec);
      if (shard == SlotRouting.CROSS && routes.of(spec) != Route.MANY_KEYS) {
        break;
      }
      hasSeveralShards |= shard == SlotRouting.CROSS || shard != firstShard;
    }
    session.run.begin(hasSeveralShards ? Kind.READS : Kind.ORDERED, Math.max(end, from + 1), false);
    return !hasSeveralShards || !session.hasUnanswered();
  }

  /** A transaction neither tracks keys for a client-side cache nor reads from replicas. */
  private boolean mayUseTransaction(ProxySession session) {
    return core.atomicity().allowsOptionalTransactions(core.nowMs())
        && session.preface() == null
        && !session.info().isTracking()
        && session.reads() == null
        && session.transaction.isIdle();
  }

  /**
   * Counts the steps that the next commands would take in sequence. With many, they become one
   * transaction. Otherwise the run extends over the commands that share the first one's shard.
   */
  private void lookAhead(ProxySession session, CommandBatch batch, int from) {
    if (batch.size() - from < MIN_TRANSACTION_STEPS) {
      return;
    }
    int limit = Math.min(batch.size(), from + TransactionGroup.MAX_MEMBERS);
    int lastShard = SlotRouting.ANY_SHARD;
    int steps = 0;
    long bytes = 0;
    boolean writes = false;
    boolean hasAllMasters = true;
    Type previous = Type.OTHER;
    int readsFrom = from;
    additions.clear();
    int sameShardEnd = limit;
    int end = from;
    for (; end < limit; end++) {
      CommandSpec spec = specOf(batch, end);
      Type type = typeOf(batch, end, spec);
      bytes += Math.max(batch.wireBytes(end), batch.commandBytes(end));
      if (type == Type.OTHER
          || bytes > TransactionGroup.MAX_BYTES
          || type != previous && startsCheaperRun(type, batch, end)
          || type != Type.WITHOUT_KEYS && needsBlockedClientsServed(batch, end, spec)) {
        break;
      }
      if (type != Type.WITHOUT_KEYS) {
        int shard = shardOf(batch, end, spec);
        boolean continuesReads =
            type == Type.READ && previous == Type.READ && core.atomicity().canValidateReads();
        readsFrom = continuesReads ? readsFrom : end;
        if (shard != lastShard || shard == SlotRouting.CROSS) {
          if (steps > 0 || shard == SlotRouting.CROSS) {
            sameShardEnd = Math.min(sameShardEnd, readsFrom);
          }
          steps += continuesReads ? 0 : 1;
          hasAllMasters &=
              shard == SlotRouting.CROSS || !session.sharedUpstream(core.shard(shard)).isParking();
        }
        lastShard = shard;
        writes |= RouteTable.kindOf(spec) == PendingCommand.Kind.WRITE || spec.mayReplicate();
      }
      previous = type;
    }
    // A transaction would hold the locks of the other shards while it waits for a master.
    if (steps >= MIN_TRANSACTION_STEPS && hasAllMasters) {
      session.run.begin(Kind.TRANSACTION, end, writes);
    } else {
      session.run.begin(Kind.ORDERED, Math.max(Math.min(end, sameShardEnd), from + 1), writes);
    }
  }

  /**
   * Whether a command could see or remove an element that an earlier one has added for a blocked
   * client. A transaction serves those clients only at its end. Records the command's own
   * additions.
   */
  private boolean needsBlockedClientsServed(CommandBatch batch, int command, CommandSpec spec) {
    boolean mayUnblock = PipelineRules.mayUnblock(spec);
    if (!mayUnblock && (additions.isEmpty() || types[spec.id()] == Type.BULK_WRITE)) {
      return false;
    }
    for (int key : spec.keysIn(batch, command, 0)) {
      char bucket =
          KeyBuckets.of(batch.bytes(), batch.offset(command, key), batch.length(command, key));
      CommandSpec earlier =
          mayUnblock ? additions.putIfAbsent(bucket, spec) : additions.get(bucket);
      if (earlier != null && earlier != spec) {
        return true;
      }
    }
    return false;
  }

  private boolean startsCheaperRun(Type type, CommandBatch batch, int from) {
    int length =
        switch (type) {
          case READ -> core.atomicity().canValidateReads() ? MAX_READS_IN_TRANSACTION : 0;
          case BULK_WRITE -> MIN_BULK_WRITES;
          case KEYED, WITHOUT_KEYS, OTHER -> 0;
        };
    return length > 0 && endOf(type, batch, from, from + length) == from + length;
  }

  private int shardOf(CommandBatch batch, int command, CommandSpec spec) {
    return CommandShard.of(core.routing(), batch, command, spec);
  }
}
