package io.vedette.node.proxy.client;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.TrackingMode;

/**
 * The CLIENT TRACKING settings of one proxy client. Clients share upstream connections, so commands
 * are prefixed with the client's ID where necessary. The shard uses the ID to address cache
 * invalidations to the right client.
 */
final class ClientTracking extends TrackingMode {
  /** The prefaces, indexed by whether reads are tracked, then by whether keys are touched. */
  private final byte[][][] prefaces = new byte[2][2][];

  private final long client;

  /** The REDIRECT target, possibly on another event loop; null for the client itself. */
  final ProxyClientInfo target;

  ClientTracking(long client, TrackingMode trackingMode, ProxyClientInfo target) {
    this.client = client;
    this.target = target;
    mode = trackingMode.mode;
    noLoop = trackingMode.noLoop;
    redirect = trackingMode.redirect;
    prefixes.addAll(trackingMode.prefixes);
    int flags = noLoop ? ProxyCommands.AS_NO_LOOP : 0;
    for (int reads = 0; reads < 2; reads++) {
      prefaces[reads][0] = preface(client, reads == 1, flags | ProxyCommands.AS_NO_TOUCH);
      prefaces[reads][1] = preface(client, reads == 1, flags);
    }
  }

  static byte[] preface(long client, boolean tracksReads, int flags) {
    return CommandText.of(
        ProxyCommands.VEDETTE,
        ProxyCommands.AS,
        Long.toString(client),
        tracksReads ? "1" : "0",
        Integer.toString(flags));
  }

  /** Returns the request to send directly before the next command; null for none. */
  byte[] preface(boolean touchesKeys) {
    return wantsReads() || noLoop ? prefaces[wantsReads() ? 1 : 0][touchesKeys ? 1 : 0] : null;
  }

  /** Returns the request that registers the BCAST prefixes with a shard. */
  byte[] registration(boolean again) {
    ReplyBuffer request = new ReplyBuffer();
    request.array(5 + prefixes.size());
    request.bulk(ProxyCommands.VEDETTE);
    request.bulk(ProxyCommands.TRACK);
    request.bulkLong(client);
    request.bulkLong(noLoop ? 1 : 0);
    request.bulkLong(again ? 1 : 0);
    prefixes.forEach(prefix -> request.bulk(prefix.bytes(), prefix.offset(), prefix.length()));
    return request.toByteArray();
  }

  /** Returns the request that ends a client's tracking on a connection. */
  static byte[] cancellation(long client) {
    return CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.UNTRACK, Long.toString(client));
  }

  /** Resets CLIENT CACHING, which applies to only one command or transaction. */
  void onCommandStarted(String command, boolean inTransaction) {
    if (!inTransaction && !command.startsWith("client|")) {
      caching = false;
    }
  }
}
