package io.vedette.node.proxy.local;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.shared.PeerProxies;
import io.vedette.node.proxy.client.shared.PeerProxies.Peer;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;

/**
 * Repeats a command that this proxy has run on the other proxies, and merges the replies: lists are
 * joined and counts are added. Confined to the client's event loop.
 */
final class ProxyBroadcast {
  private static final String NO_SUCH_CLIENT = "-ERR No such client\r\n";

  private final ProxyCore core;
  private final boolean isList;
  private final boolean needsAllProxies;
  private final boolean targetsOneClient;
  private final StringBuilder lines = new StringBuilder();
  private final List<String> failures = new ArrayList<>();
  private final String localReply;
  private long matches;
  private int missing;

  /** The command's position in the reply order; null once it is answered. */
  private PendingCommand place;

  private ProxyBroadcast(ProxyCore core, LocalCall call) {
    this.core = core;
    this.isList = call.is(1, "LIST");
    this.needsAllProxies = needsAllProxies(call);
    this.targetsOneClient =
        call.is(1, "UNBLOCK")
            || call.is(1, "KILL") && call.arguments() == 3
            || call.arguments() == 4 && call.is(2, "ID");
    this.localReply = new String(call.out().toByteArray(), ISO_8859_1);
  }

  /** Whether a command concerns the clients of every proxy. */
  static boolean appliesTo(LocalCall call, ProxySettings settings) {
    return switch (call.spec().name()) {
      case "client|list", "client|kill", "client|unblock", "client|pause", "client|unpause" -> true;
      case "config|set" -> settings.isChangeable(call.text(2).toLowerCase(Locale.ROOT));
      default -> false;
    };
  }

  /** A list may omit a silent proxy, and a setting reaches that proxy later. */
  private static boolean needsAllProxies(LocalCall call) {
    return !call.is(1, "LIST") && !call.is(0, "CONFIG");
  }

  /** Takes the local reply out of the call and answers later, unless that reply is final. */
  static void start(ProxyCore core, PeerProxies peers, Executor loop, LocalCall call) {
    List<Peer> asked =
        needsAllProxies(call) ? peers.all(core.nowMs()) : peers.reachable(core.nowMs());
    if (!asked.isEmpty()) {
      new ProxyBroadcast(core, call).send(call, asked, peers.transport(), loop);
    }
  }

  private void send(
      LocalCall call, List<Peer> asked, PeerProxies.Transport transport, Executor loop) {
    merge("this proxy", localReply);
    if (!failures.isEmpty() || hasFoundTarget()) {
      return;
    }
    call.out().clear();
    byte[] request = core.request(call.batch(), call.command()).toByteArray();
    missing = asked.size();
    place = call.session().begin(Kind.READ, 0);
    call.session().pauseUntilAnswered();
    for (Peer peer : asked) {
      transport
          .send(peer.control(), request)
          .whenCompleteAsync((reply, _) -> onReply(peer, reply), loop);
    }
  }

  /**
   * @param reply null if the proxy has not answered
   */
  private void onReply(Peer peer, String reply) {
    if (place == null) {
      return;
    }
    if (reply != null) {
      merge(peer.name(), reply);
    } else if (needsAllProxies) {
      failures.add(peer.name() + " (no reply)");
    }
    if (--missing == 0 || hasFoundTarget()) {
      place.answer(mergedReply());
      place = null;
    }
  }

  private void merge(String proxy, String reply) {
    String body = reply.substring(1, reply.length() - 2);
    switch (reply.charAt(0)) {
      case '+' -> matches++;
      case ':' -> matches += Long.parseLong(body);
      case '$' -> lines.append(body, body.indexOf('\n') + 1, body.length());
      case '=' -> lines.append(body, body.indexOf(':') + 1, body.length());
      default -> {
        if (!reply.equals(NO_SUCH_CLIENT)) {
          failures.add(proxy + " (" + body + ")");
        }
      }
    }
  }

  private boolean hasFoundTarget() {
    return targetsOneClient && (matches > 0 || !lines.isEmpty());
  }

  private byte[] mergedReply() {
    ReplyBuffer out = new ReplyBuffer();
    out.protocol(place.client().protocol());
    if (!failures.isEmpty() && !hasFoundTarget()) {
      out.error(
          "ERR the command was not confirmed by "
              + String.join(", ", failures)
              + "; it ran on all other proxies");
    } else if (isList) {
      out.verbatim(lines.toString());
    } else if (localReply.startsWith(":")) {
      out.integer(matches);
    } else if (matches > 0) {
      out.ok();
    } else {
      return localReply.getBytes(ISO_8859_1);
    }
    return out.toByteArray();
  }
}
