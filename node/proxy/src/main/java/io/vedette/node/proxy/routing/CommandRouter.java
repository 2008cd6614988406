package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.blocking.MultiShardWaits;
import io.vedette.node.proxy.client.CommandDispatch;
import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.PipelineRun;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxyMonitors;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.gather.Scatter;
import io.vedette.node.proxy.local.LocalCommands;
import io.vedette.node.proxy.local.ProxyUsers;
import io.vedette.node.proxy.sample.KeySample;
import io.vedette.node.proxy.script.ScriptScope;
import io.vedette.node.proxy.transaction.TransactionForwarder;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.PopSource;
import io.vedette.node.proxy.upstream.queue.CommandEffect;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.MemoryBudgets;
import java.util.List;

/**
 * Validates each client command (name, arity, authentication, ACL) and routes it to one shard, to
 * several shards, or to the proxy itself, according to its {@link Route}. Does no I/O; there is one
 * instance per event loop.
 */
public final class CommandRouter implements CommandDispatch {
  private static final int WEB_WORD_BYTES = 6;

  /**
   * A larger MSET or DEL is split by shard. As a transaction, it would have to fit several times
   * into the memory of the proxy and of one master.
   */
  private static final int MAX_ATOMIC_BYTES = 16 << 20;

  private static final int MAX_ATOMIC_KEYS = 100_000;

  /** The XREAD and XREADGROUP keyword that precedes the keys. */
  private static final String STREAMS = "STREAMS";

  private final ProxyCore core;
  private final CommandTable table;
  private final RouteTable routes;
  private final Scatter scatter;
  private final MultiShardWaits pops;
  private final LocalCommands local;
  private final PubSubRoutes pubSub;
  private final ScriptBroadcast scripts;
  private final TransactionRouter transactions;
  private final ReplicaReadRouter replicaReads;
  private final PipelineRules rules;
  private final PipelinePlanner planner;
  private final TransactionForwarder forwarder;

  public CommandRouter(ProxyCore core, CommandTable table, LocalCommands local) {
    this.core = core;
    this.table = table;
    this.routes = new RouteTable(table);
    this.scatter = new Scatter(core);
    this.pops = new MultiShardWaits(core);
    this.local = local;
    this.pubSub = new PubSubRoutes(core);
    this.scripts = new ScriptBroadcast(core);
    this.transactions = new TransactionRouter(core, routes, scatter, local, scripts);
    this.replicaReads = new ReplicaReadRouter(core, table, routes);
    this.rules = new PipelineRules(core, table, routes);
    this.planner = new PipelinePlanner(core, table, routes);
    this.forwarder = new TransactionForwarder(core, local.registry().crossShardTransactions());
    core.atomicity().setMode(local.config().atomicCommands());
    core.shardResolver(new KeyShardResolver(core, table, routes, scatter, pops));
    core.across(forwarder);
  }

  @Override
  public boolean start(ProxySession session, CommandBatch batch, int command) {
    byte[] bytes = batch.bytes();
    int nameOffset = batch.offset(command, 0);
    CommandSpec spec = table.find(bytes, nameOffset, batch.length(command, 0));
    if (spec != null && spec.isContainer() && batch.argumentCount(command) > 1) {
      CommandSpec sub = spec.subcommand(bytes, batch.offset(command, 1), batch.length(command, 1));
      if (sub == null && !spec.isInternal()) {
        session.transaction.refuse(CommandErrors.unknownSubcommand(batch, command));
        return true;
      }
      spec = sub;
    }
    if (spec == null && isWebRequest(batch, command)) {
      session.closeNow();
      return true;
    }
    if (spec == null || spec.isInternal()) {
      session.transaction.refuse(
          batch.isDiscarded(command)
              ? CommandErrors.OUT_OF_MEMORY
              : CommandErrors.unknownCommand(batch, command));
      return true;
    }
    ProxyClientInfo info = session.info();
    info.setLastCommand(spec.name());
    if (!spec.accepts(batch.argumentCount(command))) {
      session.transaction.refuse(spec, CommandErrors.wrongArity(spec));
      return true;
    }
    if (session.info().mustLogIn() && !spec.has(CommandFlag.NO_AUTH)) {
      session.transaction.refuse(spec, "NOAUTH Authentication required.");
      return true;
    }
    if (!spec.has(CommandFlag.NO_AUTH)) {
      if (session.info().account().isDeleted()) {
        session.closeNow();
        return true;
      }
      Refusal refusal = local.users().refusal(session.info(), spec, batch, command);
      if (refusal != null) {
        session.transaction.refuse(spec, refusal.reply());
        return true;
      }
    }
    if (info.isReadOnly() && spec.isWrite()) {
      session.transaction.refuse(Refusals.READ_ONLY_REPLICA.reply());
      return true;
    }
    if (core.routing().shards() == 0 && needsTopology(session, batch, command, spec)) {
      return !core.topologyGate().holdOrRefuse(session);
    }
    if (local.paused().isActive()
        && local.paused().tryPostpone(session, RouteTable.writes(session, spec))) {
      return false;
    }

    ProxyMonitors monitors = local.monitors();
    if (monitors.isEmpty()) {
      return route(session, batch, command, spec);
    }
    int db = session.db();
    boolean hasStarted = route(session, batch, command, spec);
    if (hasStarted) {
      monitors.feed(core, spec, info, db, batch, command);
    }
    return hasStarted;
  }

  private boolean needsTopology(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    boolean isQueued = session.transaction.isOpen();
    return switch (routes.of(spec)) {
      case ALWAYS_LOCAL, IMPOSSIBLE -> false;
      case TRANSACTION -> spec.name().equals("watch") || isQueued && spec.name().equals("unwatch");
      case LOCAL -> isQueued || local.needsTopology(spec, batch, command);
      case SUBSCRIBE -> !spec.name().endsWith("unsubscribe");
      default -> true;
    };
  }

  private boolean route(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    boolean hasStarted;
    if (needsDedicatedConnection(session, batch, command, spec)) {
      // Commands on different connections could overtake each other.
      hasStarted =
          !session.hasUnanswered()
              && session.transaction.startDedicated(() -> dispatch(session, batch, command, spec));
    } else {
      hasStarted = dispatch(session, batch, command, spec);
    }
    if (hasStarted) {
      planner.onStarted(session, batch, command, spec);
    }
    return hasStarted;
  }

  private boolean needsDedicatedConnection(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (session.transaction.isOpen()) {
      return session.transaction.queuedBytes() >= MemoryBudgets.DEDICATED_BYTES
          && spec.name().equals("exec");
    }
    int value = batch.largeArgument(command);
    long bytes = batch.commandBytes(command) + (value == 0 ? 0L : batch.length(command, value));
    return bytes >= MemoryBudgets.DEDICATED_BYTES
        && routes.of(spec) != Route.TRANSACTION
        && routes.of(spec) != Route.BLOCKING;
  }

  private boolean dispatch(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    Route route = routes.of(spec);
    if (route != Route.SUBSCRIBE && core.subscribers().isSubscribing(session)) {
      return false;
    }
    Refusal refusal = PubSubRoutes.refusal(session, spec);
    if (refusal != null) {
      session.transaction.refuse(refusal.reply());
      return true;
    }
    if (!tryFollowEarlierCommands(session, batch, command, spec, route)) {
      return false;
    }
    if (session.reads() != null && !replicaReads.tryBegin(session, batch, command, spec, route)) {
      return false;
    }
    if (route == Route.TRANSACTION) {
      return transactions.control(session, batch, command, spec);
    }
    if (session.transaction.isOpen() && route != Route.ALWAYS_LOCAL) {
      transactions.queue(session, batch, command, spec);
      return true;
    }
    if (session.run.kind() == PipelineRun.Kind.READS) {
      return tryAddToRun(session, batch, command, spec, SlotRouting.ANY_SHARD);
    }
    switch (route) {
      case LOCAL, ALWAYS_LOCAL -> {
        return local.run(session, batch, command, spec);
      }
      case SNAPSHOT -> {
        return !session.hasUnanswered() && local.run(session, batch, command, spec);
      }
      case SUBSCRIBE -> {
        return pubSub.run(session, batch, command, spec);
      }
      case IMPOSSIBLE -> session.error(CommandErrors.impossible(spec, core.routing().topology()));
      case ONE_SHARD, ANY_SHARD, SORT, BLOCKING, PUBLISH, MANY_KEYS, ALL_SHARDS, SCAN, WAIT -> {
        if (route == Route.ALL_SHARDS && Scatter.isFlush(spec, batch, command)) {
          session.announceFlush();
        }
        if (route == Route.ONE_SHARD) {
          return forward(session, batch, command, spec);
        } else if (route == Route.ANY_SHARD) {
          send(session, batch, command, spec, 0);
        } else if (route == Route.SORT) {
          return sort(session, batch, command, spec);
        } else if (route == Route.BLOCKING) {
          return await(session, batch, command, spec);
        } else if (route == Route.PUBLISH) {
          return publish(session, batch, command, spec);
        } else if (route == Route.MANY_KEYS) {
          return spread(session, batch, command, spec);
        } else if (route == Route.SCAN) {
          scatter.scan(session, batch, command);
        } else if (route == Route.WAIT) {
          session.crossShard.requireAppliedCommits();
          scatter.await(session, batch, command, spec);
        } else if (isAtomicOnAllKeys(session, spec)) {
          // KEYS is too slow to repeat, and a shard counts migrating keys only after a delay.
          return spec.name().equals("dbsize")
                  && core.atomicity().canValidateReads()
                  && !isResharding()
              ? forwarder.tryRead(
                  session, new CrossShardCommands(CommandText.of(batch, command), false))
              : across(session, batch, command, spec);
        } else if (spec.isWrite() && isResharding()) {
          // While slots move, run the write as one cross-shard transaction. Separate requests could
          // reach one shard before the move and another shard after it.
          return across(session, batch, command, spec);
        } else {
          if (spec.name().equals("script|flush")) {
            scripts.forget();
          } else if (spec.name().equals("script|load") && core.routing().shards() > 1) {
            core.scripts().learn(batch.copy(command, 2, Integer.MAX_VALUE));
          }
          if (Scatter.isScriptControlCommand(spec) && session.hasUnanswered()) {
            return false;
          }
          scatter.all(
              session,
              batch,
              command,
              spec,
              local.localContribution(session, batch, command, spec));
          if (spec.isWrite()
              && spec.has(CommandCategory.SCRIPTING)
              && core.routing().shards() > 1) {
            // The next FCALL needs the new proofs, which precede the masters' replies.
            session.pauseUntilAnswered();
          }
        }
      }
      case TRANSACTION ->
          throw new IllegalStateException("the command should already have been routed");
    }
    return true;
  }

  /** Returns false if the command must wait for the replies to the client's earlier commands. */
  private boolean tryFollowEarlierCommands(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, Route route) {
    boolean isPlanned = session.run.contains(command);
    if (session.crossShard.hasOpenGroup()) {
      if (isPlanned && session.run.kind() != PipelineRun.Kind.ORDERED) {
        return true;
      }
      if (session.run.kind() == PipelineRun.Kind.READS) {
        return false;
      }
      session.run.clear();
      return rules.mayJoinGroup(session, batch, command, spec);
    }
    if (!isPlanned && !planner.tryBeginRun(session, batch, command, spec)) {
      return false;
    }
    if (!session.queue().isRegular() && !rules.mayFollowIrregular(session, batch, command, spec)) {
      return false;
    }
    if (session.crossShard.hasUnapplied() && route == Route.WAIT) {
      // This wait is sent later, when it could overtake a write that waits for a lock.
      return !session.hasUnanswered();
    }
    if (session.crossShard.hasUnapplied() && session.reads() != null) {
      scatter.awaitAppliedCommits(session);
      return false;
    }
    return true;
  }

  /** Any key is a valid reply to RANDOMKEY, so it needs no locks. */
  private boolean isAtomicOnAllKeys(ProxySession session, CommandSpec spec) {
    return spec.isForAllKeys()
        && session.isAtomic()
        && core.routing().shards() > 1
        && !spec.name().equals("randomkey");
  }

  private boolean isResharding() {
    Topology topology = core.routing().topology();
    return !topology.moves().isEmpty()
        || topology.shards().stream().anyMatch(shard -> shard.slots().isEmpty());
  }

  /**
   * Detects an HTTP request from a browser (cross-protocol scripting), so that the connection is
   * closed before the request's body is executed.
   */
  private static boolean isWebRequest(CommandBatch batch, int command) {
    String name = CommandErrors.text(batch, command, 0, WEB_WORD_BYTES);
    return name.equalsIgnoreCase("post") || name.equalsIgnoreCase("host:");
  }

  private boolean forward(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    int shard = shardOf(batch, command, spec);
    if (!spec.runsScript()) {
      return shard == SlotRouting.CROSS
          ? across(session, batch, command, spec)
          : sendOrJoinGroup(session, batch, command, spec, shard);
    }
    boolean hasStarted =
        shard == SlotRouting.CROSS
            ? across(session, batch, command, spec)
            : callScript(session, batch, command, spec, shard);
    if (hasStarted
        && local.registry().keySampler().tryBegin(core.nowMs()) instanceof KeySample sample) {
      sample.addKeys(batch, command, spec);
      sample.complete();
    }
    return hasStarted;
  }

  private boolean callScript(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, int shard) {
    ScriptScope scope = ScriptLookup.scopeOf(core, session, batch, command, spec, shard);
    if (session.isGrouping() || scope == ScriptScope.CROSS_SHARD) {
      return across(session, batch, command, spec);
    }
    if (scope == ScriptScope.UNPROVEN && !session.mayStartUnprovenScript(shard)) {
      return false;
    }
    if (scope == ScriptScope.DECLARED_KEYS_AND_CHANNELS && session.queue().hasHeld()) {
      // The call would wait anyway, and the earlier replies may show that it needs a coordinator.
      return false;
    }
    CommandEffect effect =
        switch (scope) {
          case DECLARED_KEYS -> RouteTable.effectOf(spec);
          case DECLARED_KEYS_AND_CHANNELS -> CommandEffect.WRITE_AND_MESSAGE;
          case UNPROVEN, CROSS_SHARD -> CommandEffect.ANY;
        };
    sendWithAclRules(session, batch, command, spec, shard, effect);
    scripts.broadcastIfNeeded(batch, command, spec, shard, session);
    return true;
  }

  private boolean publish(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    int shard = shardOf(batch, command, spec);
    if (!core.publishOrder().mayPublish(session, shard)) {
      return false;
    }
    if (!session.crossShard.hasOpenGroup()) {
      send(session, batch, command, spec, shard);
      return true;
    }
    // Inside the transaction, it would keep the proxy from resending the writes after a failover.
    byte[] request = CommandText.of(batch, command);
    PendingCommand pending =
        begin(
            session,
            batch,
            command,
            spec,
            RouteTable.effectOf(spec, batch, command),
            request.length);
    session
        .crossShard
        .openGroup()
        .addMessage(() -> {
          int owner = core.shardResolver().shardOf(CommandBatch.wrap(request));
          pending.submit(session.sharedUpstream(core.shard(owner)), request, 0, request.length);
        });
    return true;
  }

  private boolean sendOrJoinGroup(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, int shard) {
    if (session.isGrouping()
        && (session.run.isTransaction() || PipelineRules.behavesAlikeInGroup(session, spec))
        && tryAddToRun(session, batch, command, spec, shard)) {
      return true;
    }
    if (session.crossShard.hasOpenGroup()) {
      return false;
    }
    send(session, batch, command, spec, shard);
    return true;
  }

  private boolean tryAddToRun(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, int shard) {
    byte[] request = CommandText.of(batch, command);
    CrossShardCommands plain =
        new CrossShardCommands(request, false, spec.mayReplicate(), false, List.of(), null, 1);
    return forwarder.tryAddToRun(session, plain, shard);
  }

  /** Runs the command as a cross-shard transaction, coordinated by one of its keys' shards. */
  private boolean across(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    boolean hasUndeclaredKeys =
        spec.runsScript()
            || routes.of(spec) == Route.SORT && SortPatterns.readsExternalKeys(batch, command);
    CommandBatch judged =
        hasUndeclaredKeys ? ProxyUsers.wrapForAclCheck(session.info(), batch, command) : null;
    byte[] request = judged == null ? CommandText.of(batch, command) : CommandText.of(judged, 0);
    boolean writes = RouteTable.kindOf(spec) == Kind.WRITE || spec.mayReplicate();
    CrossShardCommands joint =
        new CrossShardCommands(
            request,
            false,
            writes,
            spec.runsScript(),
            List.of(),
            null,
            spec.keySpecs().isEmpty() ? 0 : 1);
    boolean hasStarted = core.across().start(session, joint);
    if (hasStarted && spec.runsScript()) {
      scripts.broadcastIfNeeded(batch, command, spec, SlotRouting.CROSS, session);
    }
    return hasStarted;
  }

  /**
   * Sends the command with the permissions of a restricted user attached, because only the shard
   * sees which keys it accesses.
   */
  private void sendWithAclRules(
      ProxySession session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      int shard,
      CommandEffect effect) {
    CommandBatch wrapped = ProxyUsers.wrapForAclCheck(session.info(), batch, command);
    if (wrapped == null) {
      send(session, batch, command, spec, shard, effect);
    } else {
      ReplyBuffer request = core.request(wrapped, 0);
      submit(session, begin(session, batch, command, spec, effect, request.size()), request, shard);
    }
  }

  private boolean sort(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    int shard = shardOf(batch, command, spec);
    if (shard == SlotRouting.CROSS || SortPatterns.mayCrossShards(core.routing(), batch, command)) {
      return across(session, batch, command, spec);
    }
    if (SortPatterns.readsExternalKeys(batch, command)) {

      sendWithAclRules(session, batch, command, spec, shard, RouteTable.effectOf(spec));
    } else {
      send(session, batch, command, spec, shard);
    }
    return true;
  }

  /** Whether an XREAD or XREADGROUP has the BLOCK option. */
  private static boolean hasBlockOption(CommandBatch batch, int command) {
    for (int i = 1; i < batch.argumentCount(command); i++) {
      String word = CommandErrors.text(batch, command, i, STREAMS.length() + 1);
      if (word.equalsIgnoreCase(STREAMS)) {
        return false;
      }
      if (word.equalsIgnoreCase("BLOCK")) {
        return true;
      }
      // The names of the group and the consumer are not keywords.
      i += word.equalsIgnoreCase("GROUP") ? 2 : 0;
    }
    return false;
  }

  /**
   * Routes a blocking command. It waits without blocking the shared upstream connection, but the
   * client's later commands wait for it.
   */
  private boolean await(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    int shard = shardOf(batch, command, spec);
    if (shard == SlotRouting.CROSS) {
      return spec.name().startsWith("xread") && !hasBlockOption(batch, command)
          ? across(session, batch, command, spec)
          : pops.begin(session, batch, command, spec);
    }
    // With several shards, only the wait keeps later commands from overtaking this one.
    if (core.routing().shards() == 1
        && spec.name().equals("xreadgroup")
        && !hasBlockOption(batch, command)) {
      return forward(session, batch, command, spec);
    }
    long id = core.nextWaitId();
    ReplyBuffer request = core.request();
    request.raw(UpstreamWaits.request(ProxyCommands.BLOCK, id));
    ProxyCore.append(request, batch, command);
    UpstreamConnection upstream = session.transaction.upstreamFor(core.shard(shard));
    Kind kind = spec.isWrite() ? Kind.BLOCKING : Kind.BLOCKING_READ;
    PendingCommand pending = session.begin(kind, request.size());
    pending.setWaitId(id);
    pending.setPopSource(PopSource.of(spec, batch, command));
    pending.request().setLeadingReplies(1);
    pending.submit(upstream, request.bytes(), 0, request.size());
    session.mayWaitAt(upstream);
    return true;
  }

  private boolean spread(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    int shard = shardOf(batch, command, spec);
    if (shard != SlotRouting.CROSS) {
      return sendOrJoinGroup(session, batch, command, spec, shard);
    }
    if (!session.isAtomic() || !spec.isWrite() && session.reads() != null) {
      scatter.spread(session, batch, command, spec);
      return true;
    }
    if (batch.wireBytes(command) <= MAX_ATOMIC_BYTES
        && (batch.argumentCount(command) - spec.firstKey()) / spec.keyStep() <= MAX_ATOMIC_KEYS) {
      return across(session, batch, command, spec);
    }
    if (session.hasUnanswered()) {
      return false;
    }
    scatter.spread(session, batch, command, spec);
    session.pauseUntilAnswered();
    return true;
  }

  private void send(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, int shard) {
    send(session, batch, command, spec, shard, RouteTable.effectOf(spec, batch, command));
  }

  private void send(
      ProxySession session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      int shard,
      CommandEffect effect) {
    if (session.reads() != null && replicaReads.trySend(session, batch, command, shard)) {
      return;
    }
    int start = batch.rawStart(command);
    int length = batch.rawEnd(command) - start;
    if (length == 0) {
      ReplyBuffer request = core.request(batch, command);
      submit(session, begin(session, batch, command, spec, effect, request.size()), request, shard);
      return;
    }
    int value = batch.largeArgument(command);
    PendingCommand pending =
        begin(
            session,
            batch,
            command,
            spec,
            effect,
            length + (value > 0 ? batch.length(command, value) : 0L));
    if (value > 0) {
      pending.request().share(batch.pages(command, value), batch.offset(command, value) - start);
    }
    pending.submit(
        session.transaction.upstreamFor(core.shard(shard)), batch.bytes(), start, length);
  }

  private void submit(
      ProxySession session, PendingCommand pending, ReplyBuffer request, int shard) {
    pending.submit(
        session.transaction.upstreamFor(core.shard(shard)), request.bytes(), 0, request.size());
  }

  private PendingCommand begin(
      ProxySession session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      CommandEffect effect,
      long requestBytes) {
    PendingCommand pending = session.begin(RouteTable.kindOf(spec), requestBytes);
    pending.request().setCallsScript(spec.runsScript());
    pending.route().setEffect(effect);
    if (spec.runsScript() && effect != CommandEffect.ANY) {
      pending.route().relyOn(ScriptLookup.functionProofOf(core, session, batch, command, spec));
    }
    pending.route().setMayBypass(session.mayBypass(spec));
    return pending;
  }

  private int shardOf(CommandBatch batch, int command, CommandSpec spec) {
    return CommandShard.of(core.routing(), batch, command, spec);
  }
}
