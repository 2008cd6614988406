package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.script.FunctionProof;
import io.vedette.node.proxy.script.ScriptScope;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.slot.KeyPlacement;
import java.util.Arrays;

/** Finds the scope of a script call, and fetches the source of an unknown digest from a shard. */
final class ScriptLookup {
  private ScriptLookup() {}

  static ScriptScope scopeOf(
      ProxyCore core,
      ProxySession session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      int shard) {
    if (core.routing().shards() == 1) {
      // No command waits for a script on its own shard, so a proof would gain nothing.
      return ScriptScope.UNPROVEN;
    }
    ScriptScope scope =
        core.scripts()
            .scopeOf(
                spec,
                batch,
                command,
                functionProofOf(core, session, batch, command, spec),
                core.nowMs());
    if (scope == ScriptScope.UNPROVEN
        && core.scripts().tryBeginFetch(spec, batch, command, core.nowMs())) {
      fetch(
          core,
          session,
          CommandErrors.text(batch, command, 1, Integer.MAX_VALUE),
          Math.max(0, shard));
    }
    boolean sharesCommit =
        scope != ScriptScope.DECLARED_KEYS
            && command + 1 < batch.size()
            && core.scripts().checkForwarding(spec, batch, command, core.nowMs())
            && !isPlacedByRule(core, batch, command, spec)
            && PipelineRules.startsCrossShardRun(core, batch, command, shard);
    return sharesCommit ? ScriptScope.CROSS_SHARD : scope;
  }

  /** The purpose of a placement rule is to spare its scripts a cross-shard transaction. */
  private static boolean isPlacedByRule(
      ProxyCore core, CommandBatch batch, int command, CommandSpec spec) {
    int[] keys = spec.keysIn(batch, command, 0);
    KeyPlacement placement = core.routing().topology().placement();
    return keys.length > 0
        && placement.hasRuleFor(
            batch.bytes(), batch.offset(command, keys[0]), batch.length(command, keys[0]));
  }

  /** Returns the proof on which an FCALL can rely; otherwise null. */
  static FunctionProof functionProofOf(
      ProxyCore core, ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    // Only a master checks that the proof still holds, and only outside a transaction.
    boolean isChecked =
        spec.name().startsWith("fcall")
            && !session.transaction.isOpen()
            && (session.reads() == null || !spec.has(CommandFlag.READONLY));
    return isChecked ? core.scripts().functions().proofOf(batch, command) : null;
  }

  private static void fetch(ProxyCore core, ProxySession session, String digest, int shard) {
    PendingCommand show =
        core.pool()
            .take(
                new InternalRequester(core, session.protocol(), new UnconfirmedWrites()),
                Kind.READ);
    show.request().setDb(session.db());
    show.replyTo((_, reply, from, to) -> {
      if (reply[from] == '$') {
        core.scripts().learn(Arrays.copyOfRange(reply, ReplyBytes.afterLine(reply, from), to - 2));
      }
    });
    byte[] request = CommandText.of("SCRIPT", "SHOW", digest);
    show.submit(session.sharedUpstream(core.shard(shard)), request, 0, request.length);
  }
}
