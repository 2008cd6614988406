package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.PendingCommand;
import io.vedette.node.proxy.upstream.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.ReplyBytes;
import io.vedette.node.proxy.upstream.ReplyCollector;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.subsystem.tracking.CacheInvalidation;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.TrackingMode;
import io.vedette.store.command.TrackingMode.Mode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

  LoopTrackers(ProxyCore core) {
    this.core = core;
  }

  /**
   * A client tracks from now on, or in another way than before.
   *
   * @param target who is told instead; null for the client itself
   * @return false if its command is answered later, when all shards know of it
   */
  boolean startTracking(ProxySession session, TrackingMode choice, ProxyClientInfo target) {
    ClientTracking tracking = new ClientTracking(session.info().id(), choice, target);
    byId.put(session.info().id(), session);
    int shards = core.routing().shards();
    boolean isAnswered = choice.mode != Mode.BCAST || shards == 0;
    if (!isAnswered) {
      PendingCommand place = session.begin(Kind.READ, 0);
      Registration registration = new Registration(session, place, shards);
      byte[] request = tracking.registration(false);
      for (int i = 0; i < shards; i++) {
        PendingCommand part = core.pool().take(session, Kind.READ);
        part.gather = registration;
        part.part = i;
        part.db = session.db();
        UpstreamConnection upstream = session.sharedUpstream(core.shard(i));
        upstream.markTracking();
        upstream.add(part, request, 0, request.length);
      }
    }
    session.info().tracking = tracking;
    return isAnswered;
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
        core.answer(place, error == null ? OK : error);
      }
    }
  }

  /** A client tracks no more, or is gone. */
  public void stopTracking(ProxySession session) {
    if (session.info().tracking != null) {
      session.info().tracking = null;
      byId.remove(session.info().id());
      for (int i = 0; i < core.routing().shards(); i++) {
        core.shard(i).sendOnAllConnections(handoff(session));
      }
    }
  }

  private static byte[] handoff(ProxySession session) {
    String id = Long.toString(session.info().id());
    return CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.UNTRACK, id);
  }

  /**
   * The client's commands take other upstream connections from now on, since it speaks another
   * version.
   */
  public void onUpstreamsChanged(ProxySession session, int oldProtocol) {
    for (int i = 0; i < core.routing().shards(); i++) {
      removeUpstream(session, core.shard(i).upstream(oldProtocol, session.policyAt(core.shard(i))));
      addUpstream(session, session.sharedUpstream(core.shard(i)));
    }
  }

  /** The same where nobody says which upstream connections they took. */
  void onUpstreamsChanged(ProxySession session) {
    if (session.info().tracking != null && session.info().tracking.mode == Mode.BCAST) {
      for (int i = 0; i < core.routing().shards(); i++) {
        core.shard(i).sendOnAllConnections(handoff(session));
        addUpstream(session, session.sharedUpstream(core.shard(i)));
      }
    }
  }

  /** The client's reads go over this upstream connection as well from now on. */
  void addUpstream(ProxySession session, UpstreamConnection upstream) {
    ClientTracking tracking = session.info().tracking;
    if (tracking != null && tracking.mode == Mode.BCAST) {
      upstream.markTracking();
      upstream.addInternal(Kind.PROBE, tracking.registration(true));
    }
  }

  /**
   * The client's reads go over this upstream connection no more; what it read there is still
   * remembered.
   */
  void removeUpstream(ProxySession session, UpstreamConnection upstream) {
    ClientTracking tracking = session.info().tracking;
    if (tracking != null && tracking.mode == Mode.BCAST) {
      upstream.addInternalIfConnected(handoff(session));
    }
  }

  /** An upstream connection has a new socket whose shard knows nothing of the clients yet. */
  void onUpstreamConnected(UpstreamConnection upstream) {
    for (ProxySession session : byId.values()) {
      if (session.sharedUpstream(upstream.shard()) == upstream
          || session.transaction.has(upstream)) {
        addUpstream(session, upstream);
      }
    }
  }

  /** A connection is lost over which clients have read what they keep. */
  void onUpstreamLost() {
    for (ProxySession session : List.copyOf(byId.values())) {
      tell(session, EVERYTHING, 0, EVERYTHING.length);
    }
  }

  /** Takes a push frame about changed keys; false if it is another one. */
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

  /** Whether a client keeps what its next command reads. */
  public boolean cachesNextRead(ProxySession session) {
    return session.info().tracking != null && session.info().tracking.wantsReads();
  }

  /** Has a client drop everything that it has cached. */
  public void invalidateAll(ProxySession session) {
    tell(session, EVERYTHING, 0, EVERYTHING.length);
  }

  /** Has a client drop these keys, as if they had changed. */
  public void invalidateKeys(ProxySession session, List<byte[]> keys) {
    if (!keys.isEmpty()) {
      byte[] array = CommandText.ofBytes(keys.toArray(byte[][]::new));
      tell(session, array, 0, array.length);
    }
  }

  /** Tells of the keys in an array of RESP, which is empty for all keys. */
  private void tell(ProxySession reader, byte[] keys, int from, int to) {
    ClientTracking tracking = reader.info().tracking;
    ProxyClientInfo target = tracking == null ? null : tracking.target;
    if (target == null) {
      sendInvalidation(reader, keys, from, to, false);
    } else if (target.gone) {
      tracking.redirectBroken = true;
      if (reader.protocol() == 3) {
        ReplyBuffer frame = core.scratch();
        frame.clear();
        frame.pushFrame(2);
        frame.bulk("tracking-redir-broken");
        frame.integer(tracking.redirect);
        reader.pushAfterReplies(frame);
      }
    } else if (target.session.runsOn(core)) {
      sendInvalidation(target.session, keys, from, to, true);
    } else {
      byte[] copy = Arrays.copyOfRange(keys, from, to);
      target.loop.execute(() -> sendInvalidation(target.session, copy, 0, copy.length, true));
    }
  }

  /**
   * Tells a client which keys have changed, if it speaks RESP3.
   *
   * @param forAnother whether it hears for another client; then a subscriber of RESP2 is told, too
   */
  private static void sendInvalidation(
      ProxySession client, byte[] keys, int from, int to, boolean forAnother) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.protocol(client.protocol());
    if (client.protocol() == 3) {
      frame.pushFrame(2);
      frame.bulk("invalidate");
    } else if (forAnother && client.isSubscriber()) {
      frame.array(3);
      frame.bulk("message");
      frame.bulk(CacheInvalidation.CHANNEL);
    } else {
      return;
    }
    if (keys[from + 1] == '0') {
      frame.nullBulk();
    } else {
      frame.raw(keys, from, to - from);
    }
    client.pushAfterReplies(frame);
  }
}
