package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the keys that one client watches and its dedicated upstream connections to their shards. A
 * shard keeps WATCH state per connection, so the client has exclusive use of these connections
 * until it stops watching. A large command uses them too.
 */
public final class WatchConnections {
  private static final byte[] UNWATCH = CommandText.of("UNWATCH");
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

  private final ProxyCore core;
  private final ProxySession session;
  private final Map<ShardState, UpstreamConnection> upstreams = new LinkedHashMap<>();
  private final List<byte[]> keys = new ArrayList<>();
  private boolean releasing;

  /** Whether the shards may still be watching keys when the connections are released. */
  private boolean needsUnwatch;

  /** Whether a connection with watched keys was lost. */
  private boolean broken;

  WatchConnections(ProxyCore core, ProxySession session) {
    this.core = core;
    this.session = session;
  }

  boolean isEmpty() {
    return upstreams.isEmpty();
  }

  /** Whether there is no state that would affect the next EXEC. */
  boolean isIdle() {
    return upstreams.isEmpty() && !releasing && !broken;
  }

  boolean have(UpstreamConnection upstream) {
    return upstreams.containsValue(upstream);
  }

  /** The client's own upstream connection to a shard, or null. */
  public UpstreamConnection to(ShardState shard) {
    return upstreams.get(shard);
  }

  /** The only upstream connection; null if there are none or several. */
  UpstreamConnection only() {
    return upstreams.size() == 1 ? upstreams.values().iterator().next() : null;
  }

  /** Returns the connections on which keys are watched. */
  public List<UpstreamConnection> upstreams() {
    return List.copyOf(upstreams.values());
  }

  public List<byte[]> keys() {
    return List.copyOf(keys);
  }

  /** Whether a watched key may have changed undetected, so that EXEC must return null. */
  boolean isBroken() {
    return broken || upstreams.values().stream().anyMatch(each -> each.watch().isBroken());
  }

  /** Handles WATCH by sending each key to its shard. */
  void watch(CommandBatch batch, int command) {
    if (upstreams.values().stream().anyMatch(each -> each.watch().isBroken())) {
      // EXEC will return null anyway, so there is no need to watch more keys.
      session.ok();
      return;
    }
    Map<Integer, List<byte[]>> wanted = new TreeMap<>();
    for (int i = 1; i < batch.argumentCount(command); i++) {
      byte[] key = batch.copy(command, i, Integer.MAX_VALUE);
      int shard = core.routing().shardOf(key, 0, key.length);
      wanted.computeIfAbsent(shard, _ -> new ArrayList<>()).add(key);
    }
    for (int shard : wanted.keySet()) {
      if (dedicate(core.shard(shard)) == null) {
        session.error(
            "ERR max number of clients watching keys on " + core.shard(shard).name() + " reached");
        return;
      }
    }
    wanted.values().forEach(keys::addAll);
    session.info().watchedKeys = keys.size();
    if (wanted.size() == 1) {
      UpstreamConnection upstream = upstreams.get(core.shard(wanted.keySet().iterator().next()));
      ReplyBuffer request = core.request(batch, command);
      session
          .begin(Kind.WATCH, request.size())
          .submit(upstream, request.bytes(), 0, request.size());
    } else {
      watchAtSeveral(wanted);
    }
  }

  /** Returns the client's own connection to a shard; null if no more can be opened. */
  UpstreamConnection dedicate(ShardState shard) {
    UpstreamConnection upstream = upstreams.get(shard);
    if (upstream == null) {
      upstream =
          shard.takeWatchUpstream(session.queue(), session.protocol(), session.policyAt(shard));
      if (upstream == null) {
        return null;
      }
      upstreams.put(shard, upstream);
    }
    core.trackers().addUpstream(session, upstream);
    return upstream;
  }

  /** Sends WATCH to several shards and replies once, with OK or a shard's error. */
  private void watchAtSeveral(Map<Integer, List<byte[]>> wanted) {
    PendingCommand place = session.begin(Kind.READ, 0);
    int[] missing = {wanted.size()};
    byte[][] answer = {OK};
    wanted.forEach((shard, names) -> {
      byte[][] words = new byte[names.size() + 1][];
      words[0] = "WATCH".getBytes(StandardCharsets.US_ASCII);
      for (int i = 0; i < names.size(); i++) {
        words[i + 1] = names.get(i);
      }
      byte[] request = CommandText.ofBytes(words);
      PendingCommand part = core.pool().take(session, Kind.WATCH);
      part.request().setDb(place.request().db());
      part.replyTo((_, bytes, from, to) -> {
        answer[0] = bytes[from] == '-' ? Arrays.copyOfRange(bytes, from, to) : answer[0];
        if (--missing[0] == 0) {
          place.answer(answer[0]);
        }
      });
      part.submit(upstreams.get(core.shard(shard)), request, 0, request.length);
    });
  }

  void unwatch() {
    UpstreamConnection only = only();
    if (only != null && !only.watch().isBroken()) {
      session.begin(Kind.READ, UNWATCH.length).submit(only, UNWATCH, 0, UNWATCH.length);
    } else {
      needsUnwatch = !upstreams.isEmpty();
      session.ok();
    }
    release();
  }

  /** Releases the connections after a cross-shard transaction, which sends no EXEC on them. */
  void releaseAfterCrossShard() {
    needsUnwatch = !upstreams.isEmpty();
    release();
  }

  /** Returns the connections to the pool once all of the client's commands are answered. */
  void release() {
    broken = false;
    session.info().watchedKeys = 0;
    if (!upstreams.isEmpty()) {
      releasing = true;
      if (session.hasUnanswered()) {
        session.pauseUntilAnswered();
      } else {
        onAllAnswered();
      }
    }
  }

  /** Called when the client has no commands in flight. */
  void onAllAnswered() {
    if (!releasing) {
      return;
    }
    List<UpstreamConnection> given = List.copyOf(upstreams.values());
    boolean forgets = needsUnwatch;
    clear();
    for (UpstreamConnection upstream : given) {
      core.trackers().removeUpstream(session, upstream);
      if (forgets) {
        upstream.addInternalIfConnected(UNWATCH);
      }
      upstream.shard().returnWatchUpstream(session.queue(), upstream);
    }
  }

  private void clear() {
    upstreams.clear();
    keys.clear();
    releasing = false;
    needsUnwatch = false;
  }

  void reset() {
    broken = false;
    drop();
  }

  /** Invalidates all watches, so that EXEC returns null. */
  void breakAll() {
    if (!upstreams.isEmpty()) {
      drop();
      broken = true;
    }
  }

  /** Invalidates the watches if their connections have an outdated confirmation policy. */
  void breakOnPolicyChange() {
    if (upstreams.values().stream()
        .anyMatch(upstream -> upstream.policy() != session.policyAt(upstream.shard()))) {
      breakAll();
    }
  }

  /**
   * A command in flight keeps its connection, so that the client stays listed until it has ended.
   */
  void onClosed() {
    if (!releasing || !keys.isEmpty()) {
      drop();
    }
  }

  /** Closes the connections, which clears their WATCH state on the shards. */
  void drop() {
    session.info().watchedKeys = 0;
    List<UpstreamConnection> dropped = List.copyOf(upstreams.values());
    clear();
    for (UpstreamConnection upstream : dropped) {
      if (upstream.lastMessageGate() != null && !session.hasUnanswered()) {
        // Closing it now would let later messages overtake its overdue ones.
        upstream.watch().markBroken();
        upstream.shard().returnWatchUpstream(session.queue(), upstream);
      } else {
        upstream.shard().dropWatchUpstream(upstream);
      }
    }
  }
}
