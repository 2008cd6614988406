package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.blocking.MultiShardWaits;
import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.ShardResolver;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.gather.Scatter;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.ChannelKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Resolves the current shard of a queued request from its keys. The result can differ from the
 * original choice of {@link CommandRouter} if slots have migrated in the meantime.
 */
final class KeyShardResolver implements ShardResolver {
  private static final int ANY = SlotRouting.ANY_SHARD;

  /** The argument index of the command wrapped in {@link ProxyCommands#FOR}. */
  private static final int WRAPPED_COMMAND_INDEX = 4;

  private static final String AS =
      (ProxyCommands.VEDETTE + "|" + ProxyCommands.AS).toLowerCase(Locale.ROOT);

  private final ProxyCore core;
  private final CommandTable table;
  private final RouteTable routes;
  private final Scatter scatter;
  private final MultiShardWaits pops;

  KeyShardResolver(
      ProxyCore core,
      CommandTable table,
      RouteTable routes,
      Scatter scatter,
      MultiShardWaits pops) {
    this.core = core;
    this.table = table;
    this.routes = routes;
    this.scatter = scatter;
    this.pops = pops;
  }

  @Override
  public int shardOf(CommandBatch request) {
    int last = request.size() - 1;
    int shard = ANY;
    int channelShard = ANY;
    for (int command = 0; command <= last; command++) {
      int of = shardOf(request, command);
      if (of != ANY && core.routing().mayForward(specOf(request, command), request, command)) {
        channelShard = of;
      } else if (shard == ANY) {
        shard = of;
      } else if (of != ANY && of != shard) {
        return SlotRouting.CROSS;
      }
    }
    return shard == ANY ? channelShard : shard;
  }

  @Override
  public List<byte[]> keysOf(CommandBatch request) {
    List<byte[]> keys = new ArrayList<>();
    for (int command = 0; command < request.size(); command++) {
      CommandSpec spec = specOf(request, command);
      if (spec.isInternal()) {
        keys.addAll(keysOf(carried(request, command)));
      } else if (spec.isPlainPublish()) {
        String key =
            ChannelKeys.keyOf(
                request.bytes(), request.offset(command, 1), request.length(command, 1));
        keys.add(RespArrayBuilder.bytes(key));
      } else {
        for (int key : spec.keysIn(request, command, 0)) {
          keys.add(request.copy(command, key, Integer.MAX_VALUE));
        }
      }
    }
    return keys;
  }

  private int shardOf(CommandBatch batch, int command) {
    CommandSpec spec = specOf(batch, command);
    if (spec == null || spec.isInternal() && spec.keySpecs().isEmpty()) {
      return spec != null && spec.runsScript() ? shardOf(carried(batch, command), 0) : ANY;
    }
    if (spec.isPlainPublish()) {
      return CommandShard.of(core.routing(), batch, command, spec);
    }
    if (routes.of(spec) == Route.SORT
        && SortPatterns.mayCrossShards(core.routing(), batch, command)) {
      return SlotRouting.CROSS;
    }
    int shard = ANY;
    for (int key : spec.keysIn(batch, command, 0)) {
      int of = shardOf(batch, command, key);
      if (shard != ANY && of != shard) {
        return SlotRouting.CROSS;
      }
      shard = of;
    }
    return shard;
  }

  private int shardOf(CommandBatch batch, int command, int argument) {
    int offset = batch.offset(command, argument);
    return core.routing().shardOf(batch.bytes(), offset, batch.length(command, argument));
  }

  private CommandSpec specOf(CommandBatch batch, int command) {
    byte[] bytes = batch.bytes();
    CommandSpec spec = table.find(bytes, batch.offset(command, 0), batch.length(command, 0));
    return spec != null && spec.isContainer() && batch.argumentCount(command) > 1
        ? spec.subcommand(bytes, batch.offset(command, 1), batch.length(command, 1))
        : spec;
  }

  private static CommandBatch carried(CommandBatch batch, int command) {
    CommandBatch carried = new CommandBatch();
    for (int i = WRAPPED_COMMAND_INDEX; i < batch.argumentCount(command); i++) {
      carried.add(batch.copy(command, i, Integer.MAX_VALUE));
    }
    carried.complete();
    return carried;
  }

  @Override
  public boolean isDivisible(ProxySession session, PendingCommand command, CommandBatch request) {
    return routes.of(specOf(request, request.size() - 1)) == Route.MANY_KEYS
        && (!command.isWhole() || !session.isAtomic());
  }

  @Override
  public boolean trySplit(ProxySession session, PendingCommand place, CommandBatch request) {
    CommandSpec spec = specOf(request, 0);
    if (routes.of(spec) == Route.MANY_KEYS) {
      scatter.spread(place, session, session.preface(), request, 0, spec);
    } else if (spec.name().equals("keys")) {
      scatter.scatterAllKeysCommand(session, place, spec, CommandText.of(request, 0));
    } else {
      return false;
    }
    return true;
  }

  @Override
  public boolean tryDelegate(ProxySession session, PendingCommand command, CommandBatch request) {
    int last = request.size() - 1;
    CommandSpec spec = specOf(request, last);
    if (routes.of(spec) == Route.BLOCKING) {
      pops.takeOver(session, command, request, last, spec);
      return true;
    }
    if (!isDivisible(session, command, request)) {
      CrossShardCommands joint = joint(request, command.route().missingKeys());
      if (joint != null) {
        core.across().run(session, command, joint);
      }
      return joint != null;
    }
    ReplyBuffer preface = new ReplyBuffer();
    for (int i = 0; i < last; i++) {
      ProxyCore.append(preface, request, i);
    }

    scatter.spread(
        command,
        command.route().carrier(),
        last == 0 ? null : preface.toByteArray(),
        request,
        last,
        spec);
    return true;
  }

  /**
   * Extracts a single command, or a transaction without MULTI and EXEC. Returns null if the request
   * is neither.
   */
  private CrossShardCommands joint(CommandBatch request, List<byte[]> missingKeys) {
    // Skip the client ID that may precede the commands. It was meant for the original shard.
    int first = specOf(request, 0).name().equals(AS) ? 1 : 0;
    boolean isTransaction =
        request.size() > first + 1 && specOf(request, first).name().equals("multi");
    int from = isTransaction ? first + 1 : first;
    int to = isTransaction ? request.size() - 1 : request.size();
    if (!isTransaction && request.size() > first + 1) {
      return null;
    }
    ReplyBuffer commands = new ReplyBuffer();
    boolean callsScripts = false;
    for (int i = from; i < to; i++) {
      CommandSpec spec = specOf(request, i);
      callsScripts |= spec.runsScript();
      ProxyCore.append(commands, request, i);
    }
    List<byte[]> found = missingKeys == null ? List.of() : missingKeys;
    return new CrossShardCommands(
        commands.toByteArray(), isTransaction, true, callsScripts, found, null, 0);
  }
}
