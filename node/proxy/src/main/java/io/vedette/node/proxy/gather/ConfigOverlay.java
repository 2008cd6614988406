package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the reply to CONFIG GET from one shard's directives, overridden by the proxy's own. */
public final class ConfigOverlay extends Gather {
  private final Map<String, String> all = new LinkedHashMap<>();
  private final Map<String, String> own;

  private ConfigOverlay(ProxyCore core, PendingCommand place, Map<String, String> own) {
    super(core, place, 1);
    this.own = own;
  }

  /** Sends the CONFIG GET to the first shard. */
  public static void ask(
      ProxyCore core, ProxySession session, byte[] request, Map<String, String> own) {
    PendingCommand place = session.begin(Kind.READ, request.length);
    PendingCommand part = new ConfigOverlay(core, place, own).part(0, Kind.READ, 0);
    part.submit(core.shard(0).upstream(2), request, 0, request.length);
  }

  @Override
  void merge(int index, byte[] bytes, int from, int to) {
    int at = afterLine(bytes, from);
    while (at < to) {
      int value = ReplyScanner.endOf(bytes, at);
      all.put(ReplyBytes.textOf(bytes, at), ReplyBytes.textOf(bytes, value));
      at = ReplyScanner.endOf(bytes, value);
    }
  }

  @Override
  void finish(ReplyBuffer out) {
    all.putAll(own);
    out.map(all.size());
    all.forEach((name, value) -> {
      out.bulk(name);
      out.bulk(value.getBytes(StandardCharsets.ISO_8859_1));
    });
  }
}
