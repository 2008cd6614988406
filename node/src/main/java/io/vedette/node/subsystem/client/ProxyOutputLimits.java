package io.vedette.node.subsystem.client;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.OutputLimits;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;

/** Reports {@code client-output-buffer-limit} to proxies, which apply it to their own clients. */
final class ProxyOutputLimits {
  private final ShardCopyContext copy;

  private ProxyOutputLimits(ShardCopyContext copy) {
    this.copy = copy;
  }

  static void register(ShardCopyContext copy) {
    ProxyOutputLimits limits = new ProxyOutputLimits(copy);
    copy.commands().register("vedette|limits", limits::report);
    copy.settings().subscribe(ClientDirectives.OUTPUT_LIMITS, limits::push);
  }

  private void report(Execution x) {
    x.requireProxy().subscribeToOutputLimits();
    x.reply().bulk(copy.settings().get(ClientDirectives.OUTPUT_LIMITS).toText());
  }

  private void push(OutputLimits limits) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2);
    frame.bulk(ProxyCommands.LIMITS_PUSH);
    frame.bulk(limits.toText());
    copy.clients().sendToProxies(ProxySocket::wantsOutputLimits, frame);
  }
}
