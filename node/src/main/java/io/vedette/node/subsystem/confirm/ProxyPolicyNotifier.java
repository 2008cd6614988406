package io.vedette.node.subsystem.confirm;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.confirm.UserPoliciesType;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Sends the per-user confirmation policies to proxies, which use separate upstream connections for
 * users that have a policy, and the {@code exactly-once} setting. See {@link
 * ProxyCommands#CONFIRM}.
 */
final class ProxyPolicyNotifier {
  private ProxyPolicyNotifier() {}

  /** Registers {@code VEDETTE CONFIRM}. */
  static void register(ShardCopyContext copy) {
    copy.commands().register("vedette|confirm", x -> answer(x, copy));
  }

  private static void answer(Execution x, ShardCopyContext copy) {
    ProxySocket proxy = x.requireProxy();
    proxy.subscribeToPolicies();
    writeExactlyOnceIfChanged(copy, x.session(), x.reply());
    x.reply().bulk(policies(copy));
  }

  /** Pushes the current policies to the proxies. */
  static void notifyProxies(ShardCopyContext copy) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2);
    frame.bulk(ProxyCommands.CONFIRM_PUSH);
    frame.bulk(policies(copy));
    for (Session session : copy.clients().sessions()) {
      if (session.proxy() != null && session.proxy().wantsPolicyUpdates()) {
        session.socket().send(frame.bytes(), 0, frame.size());
        ReplyBuffer setting = new ReplyBuffer();
        if (writeExactlyOnceIfChanged(copy, session, setting)) {
          session.socket().send(setting.bytes(), 0, setting.size());
        }
      }
    }
  }

  /** Writes the push frame for a proxy whose {@code exactly-once} setting has changed. */
  static boolean writeExactlyOnceIfChanged(ShardCopyContext copy, Session client, ReplyBuffer out) {
    ProxySocket proxy = client.proxy();
    if (proxy == null || !proxy.wantsPolicyUpdates()) {
      return false;
    }
    ConfirmPolicy policy =
        Objects.requireNonNullElse(
            client.confirmedBy(), copy.settings().get(ConfirmDirectives.WRITES));
    boolean isOn =
        switch (copy.settings().get(ConfirmDirectives.EXACTLY_ONCE)) {
          case YES -> true;
          case NO -> false;
          case AUTO -> policy != ConfirmPolicy.NO;
        };
    if (!proxy.updateExactlyOnce(isOn)) {
      return false;
    }
    out.pushFrame(2);
    out.bulk(ProxyCommands.ONCE_PUSH);
    out.integer(isOn ? 1 : 0);
    return true;
  }

  private static byte[] policies(ShardCopyContext copy) {
    return String.join(
            " ", UserPoliciesType.CONFIRM.format(copy.settings().get(ConfirmDirectives.USERS)))
        .getBytes(StandardCharsets.ISO_8859_1);
  }
}
