package io.vedette.node.proxy.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vedette.control.ProcessDescriptor;
import io.vedette.control.message.Role;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerQueries;
import io.vedette.control.wire.SentinelClient;
import io.vedette.node.proxy.client.shared.ClientCounts;
import io.vedette.node.proxy.client.shared.PeerProxies;
import io.vedette.node.proxy.client.shared.PeerProxies.Peer;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Connects {@link PeerProxies} to the sentinels and the other proxies. Thread-safe. */
final class PeerProxiesAdapter {
  private static final String HEARTBEAT = "proxy-heartbeat";
  private static final String COMMAND = "proxy-command";
  private static final Pattern KILL = Pattern.compile("(?i)CLIENT\r\n\\$4\r\nKILL\r\n");

  /** The sentinels' list is rarely needed, because a new proxy introduces itself to its peers. */
  private static final long LIST_INTERVAL_MS = 5_000;

  private final ProxyProcessInfo process;
  private final PeerProxies peers;
  private final ControlTransport wire;
  private final PeerQueries queries;
  private final SentinelClient sentinels;
  private volatile long nextListMs = Long.MIN_VALUE;

  /** The latest heartbeat. Replies reuse it, so that the control thread never counts clients. */
  private volatile String heartbeat;

  /**
   * @param loop runs the commands of other proxies
   */
  PeerProxiesAdapter(ProxyProcessInfo process, ControlTransport wire, ProxyLoop loop) {
    this.process = process;
    this.peers = process.clients().peers();
    this.wire = wire;
    this.queries = wire.queries();
    this.sentinels = new SentinelClient(queries, process.config().sentinels());
    this.heartbeat = encodeHeartbeat();
    peers.setTransport(this::sendCommand);
    queries.answer(COMMAND, request -> loop.runForPeer(request.getBytes(ISO_8859_1)));
    queries.answer(
        HEARTBEAT,
        text -> {
          onHeartbeat(text);
          return CompletableFuture.completedFuture(heartbeat);
        });
  }

  /**
   * Exchanges heartbeats with the peers, and updates their list. Call it at least once a second.
   *
   * @param isListed whether the sentinels know this proxy, so that later proxies find it
   */
  void tick(boolean isListed) {
    long nowMs = MonotonicClock.nowMs();
    List<Peer> known = peers.all(nowMs);
    sendHeartbeats(known);
    if (nowMs >= nextListMs || known.stream().anyMatch(peer -> peer.isSilent(nowMs))) {
      nextListMs = isListed ? nowMs + LIST_INTERVAL_MS : nowMs;
      sentinels.ask(ProcessDescriptor.SUBJECT, Role.PROXY.actorName()).thenAccept(this::onListed);
    }
  }

  private CompletableFuture<String> sendCommand(Endpoint peer, byte[] request) {
    String command = new String(request, ISO_8859_1);
    // ACL changes travel through the sentinels. If CLIENT KILL overtook them, the client of a
    // disabled user could log in again.
    return KILL.matcher(command).find()
        ? wire.sendUsers(peer).thenCompose(_ -> queries.ask(peer, COMMAND, command))
        : queries.ask(peer, COMMAND, command);
  }

  private void onListed(String text) {
    long nowMs = MonotonicClock.nowMs();
    Endpoint self = process.config().control();
    peers.onListed(
        ProcessDescriptor.parse(text).stream().filter(it -> !it.control().equals(self)).toList(),
        nowMs);
    sendHeartbeats(peers.all(nowMs).stream().filter(peer -> peer.isSilent(nowMs)).toList());
  }

  private void sendHeartbeats(List<Peer> to) {
    if (!to.isEmpty()) {
      heartbeat = encodeHeartbeat();
      to.forEach(
          peer -> queries.ask(peer.control(), HEARTBEAT, heartbeat).thenAccept(this::onHeartbeat));
    }
  }

  private String encodeHeartbeat() {
    return String.join(
        "\n",
        process.config().name(),
        process.config().control().toString(),
        process.clients().counts().encode());
  }

  private void onHeartbeat(String text) {
    String[] fields = text.split("\n");
    Endpoint control = Endpoint.parse(fields[1]);
    // The address of a former proxy may now lead to this one.
    if (!control.equals(process.config().control())) {
      peers.onHeartbeat(
          new Peer(fields[0], control, MonotonicClock.nowMs(), ClientCounts.parse(fields[2])));
    }
  }
}
