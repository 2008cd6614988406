package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.shared.BroadcastPrefixes;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.TrackingReplies;
import io.vedette.store.command.TrackingMode;
import io.vedette.store.command.TrackingMode.Mode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Delivers client-side cache invalidations to the clients of an event loop that use CLIENT
 * TRACKING.
 *
 * <p>The shards record which keys each client has read. They send an invalidation on the connection
 * that carried the read, so it arrives after the reply that it invalidates. When a connection is
 * lost, the shard's records are lost too, and every tracking client is told to flush its cache. The
 * class does no I/O.
 */
public final class LoopTrackers {
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] EVERYTHING = "*0\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HEAD =
      (">3\r\n$7\r\n" + ProxyCommands.CHANGED_PUSH + "\r\n:").getBytes(StandardCharsets.US_ASCII);

  private final ProxyCore core;
  private final Map<Long, ProxySession> byId = new HashMap<>();
  private final Map<ProxySession, PrefixRegistrations> broadcastClients = new LinkedHashMap<>();
  private BroadcastPrefixes broadcastPrefixes;

  LoopTrackers(ProxyCore core) {
    this.core = core;
  }

  /** Sets the prefixes that all event loops share. Called before the first client connects. */
  public void setBroadcastPrefixes(BroadcastPrefixes shared) {
    broadcastPrefixes = shared;
  }

  public BroadcastPrefixes broadcastPrefixes() {
    return broadcastPrefixes;
  }

  /**
   * Enables tracking for a client, or changes its options.
   *
   * @param target the REDIRECT target; null for the client itself
   * @return false if the reply is sent later, after all shards have confirmed
   */
  boolean startTracking(ProxySession session, TrackingMode choice, ProxyClientInfo target) {
    ClientTracking tracking = new ClientTracking(session.info().id(), choice, target);
    byId.put(session.info().id(), session);
    int shards = core.routing().shards();
    boolean isAnswered = choice.mode != Mode.BCAST || shards == 0;
    if (choice.mode == Mode.BCAST) {
      PendingCommand place = isAnswered ? null : session.begin(Kind.READ, 0);
      broadcastClients
          .computeIfAbsent(session, _ -> new PrefixRegistrations(core, session))
          .start(tracking, new Registration(session, place, shards));
    }
    setTracking(session.info(), tracking);
    return isAnswered;
  }

  private void setTracking(ProxyClientInfo client, ClientTracking updated) {
    broadcastPrefixes.replace(
        client.tracking == null ? Set.of() : client.tracking.prefixes,
        updated == null ? Set.of() : updated.prefixes);
    client.tracking = updated;
  }

  private final class Registration implements ReplyCollector {
    private final ProxySession session;
    private final PendingCommand place;
    private int missing;
    private byte[] error;

    Registration(ProxySession session, PendingCommand place, int parts) {
      this.session = session;
      this.place = place;
      this.missing = parts;
    }

    @Override
    public void onPart(int index, byte[] bytes, int from, int to) {
      if (bytes[from] == '-') {
        error = Arrays.copyOfRange(bytes, from, to);
      }
      if (--missing == 0) {
        if (error != null) {
          stopTracking(session);
        }
        place.answer(error == null ? OK : error);
      }
    }
  }

  public void stopTracking(ProxySession session) {
    if (session.info().tracking != null) {
      setTracking(session.info(), null);
      byId.remove(session.info().id());
      if (broadcastClients.remove(session) instanceof PrefixRegistrations prefixes) {
        prefixes.removeAll();
        return;
      }
      for (int i = 0; i < core.routing().shards(); i++) {
        core.shard(i).sendOnAllConnections(ClientTracking.cancellation(session.info().id()));
      }
    }
  }

  /** Follows a possible change of the client's RESP version or confirmation policy. */
  void onUpstreamsChanged(ProxySession session) {
    if (broadcastClients.get(session) instanceof PrefixRegistrations prefixes) {
      for (int i = 0; i < core.routing().shards(); i++) {
        prefixes.add(session.sharedUpstream(core.shard(i)));
      }
    }
  }

  /** Called when the client starts to read through this upstream connection. */
  void addUpstream(ProxySession session, UpstreamConnection upstream) {
    if (broadcastClients.get(session) instanceof PrefixRegistrations prefixes) {
      prefixes.add(upstream);
    }
  }

  /** Called when the client stops using this connection. Keys read on it stay tracked. */
  void removeUpstream(ProxySession session, UpstreamConnection upstream) {
    if (broadcastClients.get(session) instanceof PrefixRegistrations prefixes) {
      prefixes.remove(upstream);
      // If the shared socket is lost, its handshake registers the prefixes again.
      session.sharedUpstream(upstream.shard()).connect();
    }
  }

  /** Registers the tracking clients again after a handshake. */
  void onUpstreamConnected(UpstreamConnection upstream) {
    broadcastClients.values().forEach(prefixes -> prefixes.onConnected(upstream));
  }

  /** Invalidates all client caches after a connection with tracked keys is lost. */
  void onUpstreamLost() {
    for (ProxySession session : List.copyOf(byId.values())) {
      tell(session, EVERYTHING, 0, EVERYTHING.length);
    }
  }

  /** Handles an invalidation push frame; returns false for any other frame. */
  boolean onPush(byte[] bytes, int from, int to) {
    int idLine = from + HEAD.length - 1;
    if (to <= idLine || !Arrays.equals(bytes, from, idLine + 1, HEAD, 0, HEAD.length)) {
      return false;
    }
    ProxySession session = byId.get(ReplyBytes.numberOf(bytes, idLine));
    if (session != null) {
      tell(session, bytes, ReplyBytes.afterLine(bytes, idLine), to);
    }
    return true;
  }

  /** Whether the client caches the result of its next command. */
  public boolean cachesNextRead(ProxySession session) {
    return session.info().tracking != null && session.info().tracking.wantsReads();
  }

  /** Invalidates a client's whole cache. */
  public void invalidateAll(ProxySession session) {
    tell(session, EVERYTHING, 0, EVERYTHING.length);
  }

  /** Invalidates these keys in a client's cache. */
  public void invalidateKeys(ProxySession session, List<byte[]> keys) {
    if (!keys.isEmpty()) {
      byte[] array = CommandText.ofBytes(keys.toArray(byte[][]::new));
      tell(session, array, 0, array.length);
    }
  }

  /** Sends an invalidation for a RESP array of keys; an empty array means all keys. */
  private void tell(ProxySession reader, byte[] keys, int from, int to) {
    ClientTracking tracking = reader.info().tracking;
    ProxyClientInfo target = tracking == null ? null : tracking.target;
    if (target == null) {
      sendInvalidation(reader, keys, from, to, false);
    } else if (target.gone) {
      tracking.redirectBroken = true;
      if (reader.protocol() == 3) {
        ReplyBuffer frame = core.scratch();
        frame.pushFrame(2);
        frame.bulk("tracking-redir-broken");
        frame.integer(tracking.redirect);
        reader.output.pushAfterReplies(frame);
      }
    } else if (target.session.runsOn(core)) {
      sendInvalidation(target.session, keys, from, to, true);
    } else {
      byte[] copy = Arrays.copyOfRange(keys, from, to);
      target.loop.execute(() -> sendInvalidation(target.session, copy, 0, copy.length, true));
    }
  }

  /**
   * Sends an invalidation to a RESP3 client.
   *
   * @param isRedirectTarget whether the client is a REDIRECT target, which may also be a RESP2
   *     subscriber
   */
  private static void sendInvalidation(
      ProxySession client, byte[] keys, int from, int to, boolean isRedirectTarget) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.protocol(client.protocol());
    if (client.protocol() == 3) {
      frame.pushFrame(2);
      frame.bulk("invalidate");
    } else if (isRedirectTarget && client.isSubscriber()) {
      frame.array(3);
      frame.bulk("message");
      frame.bulk(TrackingReplies.INVALIDATION_CHANNEL);
    } else {
      return;
    }
    if (keys[from + 1] == '0') {
      frame.nullBulk();
    } else {
      frame.raw(keys, from, to - from);
    }
    client.output.pushAfterReplies(frame);
  }
}
