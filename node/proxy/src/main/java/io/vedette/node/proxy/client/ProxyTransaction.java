package io.vedette.node.proxy.client;

import io.vedette.node.proxy.sample.KeySample;
import io.vedette.node.proxy.sample.KeySampler;
import io.vedette.node.proxy.script.ScriptScope;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.CommandEffect;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.MemoryBudgets;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The MULTI, EXEC and WATCH state of one client. Commands are queued here and sent at EXEC as one
 * contiguous block, so that they do not interleave with other commands on the shared upstream
 * connection. Commands that the proxy answers itself are not in the block; see {@link
 * DeferredCommands}.
 */
public final class ProxyTransaction {
  /** The maximum total size of the queued commands. */
  static final int MAX_BYTES = 512 << 20;

  private static final String TOO_LARGE =
      "ERR the transaction is too large for the proxy; split it, or give the proxy more memory";

  private final ProxyCore core;
  private final ProxySession session;

  private boolean open;
  private boolean hasQueueError;
  private boolean isDedicated;

  /** The shards of the channels on which queued commands publish. */
  private final BitSet channelShards = new BitSet(0);

  private boolean callsScripts;
  private ScriptScope scriptScope = ScriptScope.DECLARED_KEYS;

  /** Whether SCRIPT FLUSH is queued. */
  private boolean flushesScripts;

  private boolean flushesKeys;

  /** Whether the block has a command that every shard must execute. */
  private boolean needsAllShards;

  /** Whether the block has a command that changes keys, scripts or functions on every shard. */
  private boolean changesAllShards;

  /** Whether the block has a SELECT, which must never reach a shared connection. */
  private boolean selects;

  /**
   * The queued commands that the proxy runs itself after the shards' part; null if there are none.
   */
  private DeferredCommands deferred;

  private boolean writes;
  private int shard = SlotRouting.ANY_SHARD;

  /** The number of commands in the MULTI/EXEC block for the shards. */
  private int count;

  private final QueuedCommands queued = new QueuedCommands();

  /** The value of {@link KnownShards#handovers} when {@link #shard} was resolved. */
  private int handovers;

  private final WatchConnections watches;

  /** Null unless the open transaction is sampled. */
  private KeySample sample;

  ProxyTransaction(ProxyCore core, ProxySession session) {
    this.core = core;
    this.session = session;
    this.watches = new WatchConnections(core, session);
  }

  /** Whether commands are being queued. */
  public boolean isOpen() {
    return open;
  }

  /** Returns the shard of the queued commands, in the form of {@link SlotRouting}. */
  public int shard() {
    return shard;
  }

  /** Whether the client watches keys of this shard, and of no other. */
  public boolean watchesOnlyAt(int index) {
    UpstreamConnection only = watches.only();
    return only != null && only.shard().index() == index;
  }

  /** Whether there is no state that would affect the next EXEC. */
  public boolean isIdle() {
    return !open && !isDedicated && watches.isIdle();
  }

  /** Whether the upstream connection is currently dedicated to this client. */
  boolean has(UpstreamConnection upstream) {
    return watches.have(upstream);
  }

  /**
   * Returns the upstream connection to a shard: the client's dedicated one if it watches keys
   * there, otherwise the shared one.
   */
  public UpstreamConnection upstreamFor(ShardState to) {
    UpstreamConnection own = isDedicated ? watches.dedicate(to) : watches.to(to);
    return own != null ? own : session.sharedUpstream(to);
  }

  /** Returns the connection for a cross-shard transaction, which does not use those of WATCH. */
  public UpstreamConnection upstreamForCoordinator(ShardState to) {
    return isDedicated ? upstreamFor(to) : session.sharedUpstream(to);
  }

  /**
   * Starts a large command on dedicated connections, so that other clients do not wait behind it.
   * Nothing may be in flight.
   */
  public boolean startDedicated(BooleanSupplier start) {
    if (!watches.isIdle()) {
      return start.getAsBoolean();
    }
    isDedicated = true;
    boolean hasStarted = start.getAsBoolean();
    session.crossShard.submitGroup();
    isDedicated = false;
    watches.release();
    return hasStarted;
  }

  public void multi(KeySampler sampler) {
    if (open) {
      session.error("ERR MULTI calls can not be nested");
      return;
    }
    open = true;
    sample = sampler.tryBegin(core.nowMs());
    if (sample != null) {
      watches.keys().forEach(sample::addKey);
    }
    session.info().queuedCommands = 0;
    session.ok();
  }

  /** Answers a command with an error; inside MULTI, EXEC will then discard the transaction. */
  public void refuse(String error) {
    hasQueueError |= open;
    queued.clear();
    session.error(error);
  }

  /**
   * Like {@link #refuse(String)}. As in Redis, a refused EXEC ends the transaction and the watches.
   */
  public void refuse(CommandSpec spec, String error) {
    if (spec.name().equals("exec")) {
      reset();
      session.error(ShardError.EXEC_REFUSED_PREFIX + error.replaceFirst("^ERR ", ""));
    } else {
      refuse(error);
    }
  }

  /** Resolves the shard again if slots have moved since the last command. */
  private void followKeys() {
    if (handovers != core.shards().handovers()) {
      handovers = core.shards().handovers();
      if (shard >= 0 && !hasQueueError) {
        shard = core.shardResolver().shardOf(CommandBatch.wrap(queued.join()));
      }
    }
  }

  /** Queues a command for a shard, or for {@link SlotRouting#ANY_SHARD}. */
  public void queue(CommandBatch batch, int command, int toShard, boolean isWrite) {
    followKeys();
    boolean isCrossShard =
        toShard != SlotRouting.ANY_SHARD && shard != SlotRouting.ANY_SHARD && shard != toShard;
    if (!hasRoomFor(CommandText.length(batch, command))) {
      refuse(TOO_LARGE);
      return;
    }
    if (!hasQueueError) {
      queued.add(batch, command);
    }
    if (toShard != SlotRouting.ANY_SHARD) {
      shard = isCrossShard ? SlotRouting.CROSS : toShard;
    }
    writes |= isWrite;
    count++;
    replyQueued();
  }

  /**
   * Queues a command that every shard must execute, such as FLUSHDB.
   *
   * @param isWrite whether it is a write when there is only one shard
   * @param changes whether it changes keys, scripts or functions
   */
  public void queueForAllShards(CommandBatch batch, int command, boolean isWrite, boolean changes) {
    needsAllShards = true;
    changesAllShards |= changes;
    queue(batch, command, SlotRouting.ANY_SHARD, isWrite);
  }

  /** Queues a valid SELECT. The session's database changes only if EXEC succeeds. */
  public void queueSelect(CommandBatch batch, int command, int database) {
    selects = true;
    session.info().queuedDatabase = database;
    deferred().addSelect(count, database);
    queue(batch, command, SlotRouting.ANY_SHARD, false);
  }

  /**
   * Queues a command that the proxy runs after the block has succeeded.
   *
   * @param command starts it; it must reply to the session exactly once, now or later
   * @param requestBytes counts towards {@link #MAX_BYTES}
   */
  public void defer(Runnable command, int requestBytes) {
    if (hasRoomFor(requestBytes)) {
      deferred().add(count, command, requestBytes);
      replyQueued();
    } else {
      refuse(TOO_LARGE);
    }
  }

  private DeferredCommands deferred() {
    if (deferred == null) {
      deferred = new DeferredCommands(core, session);
    }
    return deferred;
  }

  private boolean hasRoomFor(long bytes) {
    long total = queuedBytes() - queued.overheadBytes() + bytes;
    // The commands lose their own arrays when they are joined, before a third copy is made.
    long heapBytes =
        Math.max(2 * total + queued.overheadBytes(), MemoryBudgets.COPIES_PER_COMMAND * total);
    return total <= MAX_BYTES && core.ledger().hasHeapFor(heapBytes);
  }

  public long queuedBytes() {
    return queued.memoryBytes() + (deferred == null ? 0 : deferred.bytes());
  }

  private void replyQueued() {
    session.info().queuedCommands++;
    ReplyBuffer reply = core.scratch();
    reply.queued();
    session.output.reply(reply);
  }

  /**
   * Sends the queued commands, or replies with an error.
   *
   * @return false if it must wait until all earlier commands are answered
   */
  public boolean exec() {
    if (!open) {
      session.error("ERR EXEC without MULTI");
      return true;
    }
    followKeys();
    if (session.crossShard.hasOpenGroup() && !isGroupable()) {
      return false;
    }
    if (hasQueueError) {
      return abort("EXECABORT Transaction discarded because of previous errors.");
    }
    boolean isVoid = watches.isBroken();
    boolean isCrossShard = !isVoid && isCrossShard();
    if (flushesKeys && !isVoid) {
      session.announceFlush();
    }
    if (isVoid) {
      ReplyBuffer reply = core.scratch();
      reply.protocol(session.protocol());
      reply.nullArray();
      session.output.reply(reply);
      watches.release();
    } else if (deferred != null && session.hasUnanswered()) {
      // Deferred commands must not overtake earlier commands that went to other shards.
      return false;
    } else if (watches.isEmpty() && count == 0) {
      execWithoutShards();
    } else if (!isCrossShard && !maySend() || !acquirePublishPermits(isCrossShard)) {
      return false;
    } else if (isCrossShard) {
      if (deferred != null) {
        CrossShardCommands joint = joint();
        Kind kind = joint.writes() ? Kind.WRITE : Kind.READ;
        core.across().run(session, deferred.beginBlock(kind, count), joint);
      } else if (!core.across().start(session, joint())) {
        return false;
      }
      watches.releaseAfterCrossShard();
    } else {
      send();
    }
    if (sample != null) {
      sample.complete();
    }
    close();
    return true;
  }

  private void execWithoutShards() {
    if (deferred != null) {
      deferred.beginWithoutBlock();
      return;
    }
    ReplyBuffer reply = core.scratch();
    reply.array(0);
    session.output.reply(reply);
  }

  /** Records the keys of a queued command if the transaction is sampled. */
  public void sampleKeys(CommandBatch batch, int command, CommandSpec spec) {
    if (sample != null) {
      sample.addKeys(batch, command, spec);
    }
  }

  /** Records that a queued command calls a script. */
  public void addScript(ScriptScope scope) {
    callsScripts = true;
    scriptScope = scriptScope.union(scope);
  }

  /** Records that a queued command publishes on a channel of this shard. */
  public void addMessage(int channelShard) {
    channelShards.set(channelShard);
  }

  private boolean hasUnprovenScript() {
    return scriptScope != ScriptScope.DECLARED_KEYS;
  }

  /** Whether the transaction spans several shards, counting watched keys. */
  private boolean isCrossShard() {
    UpstreamConnection only = watches.only();
    return shard == SlotRouting.CROSS
        || session.isGrouping() && isGroupable()
        || selects
        || needsAllShards && core.routing().shards() > 1
        || scriptScope == ScriptScope.CROSS_SHARD
        // A shard that refuses the script would also end the watches.
        || hasUnprovenScript() && !watches.isEmpty() && core.routing().shards() > 1
        || only == null && !watches.isEmpty()
        || only != null && shard != SlotRouting.ANY_SHARD && only.shard().index() != shard
        || only != null && mustLockChannels(only.shard());
  }

  /**
   * Whether messages need a two-phase commit after WATCH. A shard that refused to forward them
   * would also end the watches.
   */
  private boolean mustLockChannels(ShardState watched) {
    int channelShard = core.routing().sharedChannelShard();
    Topology topology = core.routing().topology();
    return channelShard != watched.index()
        && channelShards.get(channelShard)
        && (queuedBytes() > MemoryBudgets.DEDICATED_BYTES
            || watched.hasManyGatedUpstreams()
            || !topology.site().role().ownsStreams());
  }

  /** Returns the shard of a transaction that is not cross-shard. */
  private int onlyShard() {
    if (watches.only() != null) {
      return watches.only().shard().index();
    }
    return shard == SlotRouting.ANY_SHARD && !channelShards.isEmpty()
        ? core.routing().sharedChannelShard()
        : Math.max(0, shard);
  }

  private boolean maySend() {
    return !hasUnprovenScript() || session.mayStartUnprovenScript(onlyShard());
  }

  private CommandEffect effect() {
    if (hasUnprovenScript()) {
      return CommandEffect.ANY;
    }
    if (!channelShards.isEmpty()) {
      return CommandEffect.WRITE_AND_MESSAGE;
    }
    return writes ? CommandEffect.WRITE : CommandEffect.READ;
  }

  private boolean acquirePublishPermits(boolean isCrossShard) {
    for (int i = channelShards.nextSetBit(0); i >= 0; i = channelShards.nextSetBit(i + 1)) {
      boolean isForwarded = !isCrossShard && i != onlyShard();
      if (i < core.routing().shards() && !core.publishOrder().mayPublish(session, i, isForwarded)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the block may share a request with the neighboring cross-shard commands. */
  private boolean isGroupable() {
    return count > 0 && deferred == null && watches.isIdle() && !needsAllShards;
  }

  private CrossShardCommands joint() {
    return new CrossShardCommands(
        queued.join(),
        true,
        writes || changesAllShards,
        callsScripts,
        List.of(),
        watches.isEmpty() ? null : watches,
        isGroupable() ? count : 0);
  }

  /**
   * Aborts the transaction. Returns false if it must first wait for earlier commands, because
   * aborting closes the WATCH connections.
   */
  private boolean abort(String error) {
    if (!watches.isEmpty() && session.hasUnanswered()) {
      return false;
    }
    session.error(error);
    reset();
    return true;
  }

  private void send() {
    byte[] block = queued.takeBlock();
    Kind kind = writes ? Kind.WRITE : Kind.READ;
    UpstreamConnection upstream = watches.only();
    if (upstream != null) {
      kind = writes ? Kind.WATCHED_EXEC : Kind.WATCHED_READS;
    } else {
      upstream = upstreamFor(core.shard(onlyShard()));
    }
    PendingCommand pending =
        deferred == null ? session.begin(kind, block.length) : deferred.beginBlock(kind, count);
    pending.request().setLeadingReplies(count + 1);
    pending.route().setEffect(effect());
    pending.submit(upstream, block, 0, block.length);

    if (!watches.isEmpty()) {
      watches.release();
    }
  }

  private void close() {
    open = false;
    sample = null;
    hasQueueError = false;
    channelShards.clear();
    callsScripts = false;
    scriptScope = ScriptScope.DECLARED_KEYS;
    flushesScripts = false;
    flushesKeys = false;
    needsAllShards = false;
    changesAllShards = false;
    selects = false;
    deferred = null;
    writes = false;
    shard = SlotRouting.ANY_SHARD;
    count = 0;
    queued.clear();
    session.info().queuedCommands = -1;
    session.info().queuedDatabase = -1;
  }

  public void addScriptFlush() {
    flushesScripts = true;
  }

  public void addKeyFlush() {
    flushesKeys = true;
  }

  public boolean flushesScripts() {
    return flushesScripts;
  }

  public boolean hasWrites() {
    return writes;
  }

  public void discard() {
    if (!open) {
      session.error("ERR DISCARD without MULTI");
      return;
    }
    close();
    watches.unwatch();
  }

  public void unwatch() {
    watches.unwatch();
  }

  public void watch(CommandBatch batch, int command) {
    if (open) {
      session.error("ERR WATCH inside MULTI is not allowed");
    } else {
      watches.watch(batch, command);
    }
  }

  /** Clears all state after RESET or an aborted transaction. */
  public void reset() {
    close();
    watches.reset();
  }

  /** Invalidates the watches after a change of RESP version, so that EXEC returns null. */
  public void breakWatch() {
    watches.breakAll();
  }

  /** Invalidates the watches if their connections have an outdated confirmation policy. */
  void breakWatchOnPolicyChange() {
    watches.breakOnPolicyChange();
  }

  /** Called when the client has no commands in flight. */
  void onAllAnswered() {
    watches.onAllAnswered();
  }

  void onClosed() {
    queued.clear();
    deferred = null;
    watches.onClosed();
  }
}
