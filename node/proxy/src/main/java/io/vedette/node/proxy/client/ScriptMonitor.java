package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the commands of scripts to one MONITOR client. Only the masters see these commands, so it
 * monitors every master and forwards their {@code lua} lines. Confined to the client's event loop.
 */
final class ScriptMonitor {
  /** How often lost connections are replaced, and how long a master can delay the start. */
  private static final long REFRESH_MS = 1_000;

  private static final byte[] SCRIPT_ADDRESS = {' ', 'l', 'u', 'a'};

  private final ProxySession session;
  private final ProxyCore core;
  private final Map<Endpoint, Feed> feeds = new LinkedHashMap<>();
  private Runnable cancelTimer;

  /** Null after it has run. */
  private Runnable onStarted;

  /**
   * @param onStarted runs once, before the first line is forwarded
   */
  ScriptMonitor(ProxySession session, Runnable onStarted) {
    this.session = session;
    this.core = session.core();
    this.onStarted = onStarted;
  }

  /** Connects to the current masters, now and periodically. */
  void followMasters() {
    cancelTimer =
        core.after(
            REFRESH_MS,
            () -> {
              followMasters();
              start();
            });
    List<Endpoint> masters =
        core.topology().shards().stream()
            .map(Shard::masterCopy)
            .map(CopyLocation::endpoint)
            .toList();
    List.copyOf(feeds.values()).stream()
        .filter(feed -> !masters.contains(feed.master))
        .forEach(Feed::close);
    for (int i = 0; i < masters.size(); i++) {
      if (!feeds.containsKey(masters.get(i))) {
        Feed feed = new Feed(core.shard(i), masters.get(i));
        feeds.put(feed.master, feed);
        feed.socket = core.connect(feed);
      }
    }
    startIfConnected();
  }

  void close() {
    cancelTimer.run();
    List.copyOf(feeds.values()).forEach(Feed::close);
    start();
  }

  private void startIfConnected() {
    if (feeds.values().stream().allMatch(feed -> feed.isReady)) {
      start();
    }
  }

  private void start() {
    Runnable action = onStarted;
    onStarted = null;
    if (action != null) {
      action.run();
    }
  }

  /** Whether a line has the form {@code +time [db lua] ...}. */
  private static boolean isFromScript(byte[] line, int from, int to) {
    for (int at = from + SCRIPT_ADDRESS.length; at < to; at++) {
      if (line[at] == ']') {
        return Arrays.equals(
            line, at - SCRIPT_ADDRESS.length, at, SCRIPT_ADDRESS, 0, SCRIPT_ADDRESS.length);
      }
    }
    return false;
  }

  /** The MONITOR connection to one master. */
  private final class Feed implements SocketOwner {
    private final ShardState shard;
    private final Endpoint master;
    private UpstreamSocket socket;
    private boolean isReady;

    Feed(ShardState shard, Endpoint master) {
      this.shard = shard;
      this.master = master;
    }

    void close() {
      feeds.remove(master, this);
      socket.close();
    }

    @Override
    public ShardState shard() {
      return shard;
    }

    @Override
    public boolean wantsMaster() {
      return false;
    }

    @Override
    public int protocol() {
      return 2;
    }

    @Override
    public int writeSetup(ReplyBuffer out) {
      out.array(1);
      out.bulk("MONITOR");
      return 1;
    }

    @Override
    public boolean onSetupReply(byte[] bytes, int from, int to) {
      return bytes[from] != '-';
    }

    @Override
    public void onReady(UpstreamSocket which) {
      isReady = true;
      startIfConnected();
    }

    @Override
    public void onConnectFailed(UpstreamSocket which) {
      onSocketLost(which);
    }

    @Override
    public void onSocketLost(UpstreamSocket which) {
      feeds.remove(master, this);
    }

    @Override
    public void onProgress() {
      // An idle master sends nothing, so there is no timeout to reset.
    }

    @Override
    public boolean onReply(byte[] bytes, int from, int to) {
      if (onStarted == null && isFromScript(bytes, from, to)) {
        session.output.push(bytes, from, to);
      }
      return true;
    }
  }
}
