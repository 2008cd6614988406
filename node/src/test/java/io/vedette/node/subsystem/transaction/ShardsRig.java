package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.ProxySocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Real proxy cores and shards without replicas. Messages arrive in a seeded random order. */
public final class ShardsRig {
  public final List<ShardRig> shards = new ArrayList<>();
  public final List<ProxyHarness> proxies = new ArrayList<>();

  final Topology topology;

  /** The shards that receive nothing from other shards for now. */
  public final Set<Integer> deaf = new HashSet<>();

  /** The requests that coordinators have sent to participants. */
  long peerRequests;

  /** Bytes that shards have sent each other. */
  long peerBytes;

  private static final int STEPS_PER_TICK = 500;
  private static final Pattern REQUEST = Pattern.compile("\\$7\r\nrequest\r\n");

  private final List<PeerWire> peerWires = new ArrayList<>();
  private long steps;
  private final Random random;
  private final Map<FakeLink, Wire> wires = new IdentityHashMap<>();

  /** A connection and its data in flight. */
  private static final class Wire {
    final ShardRig.Connection end;
    final ArrayDeque<byte[]> requests = new ArrayDeque<>();
    final ArrayDeque<byte[]> replies = new ArrayDeque<>();

    Wire(ShardRig.Connection end) {
      this.end = end;
    }
  }

  /** A connection from one shard to another. */
  private final class PeerWire implements PeerConnector.Connection {
    final ShardRig from;
    final int to;
    final PeerConnector.Listener listener;
    final ShardRig.Connection end;
    final ArrayDeque<byte[]> requests = new ArrayDeque<>();

    boolean isSilent;

    PeerWire(ShardRig from, int to, PeerConnector.Listener listener) {
      this.from = from;
      this.to = to;
      this.listener = listener;
      this.end = shards.get(to).connect();
    }

    void deliver() {
      if (!requests.isEmpty() && !deaf.contains(to) && !isSilent) {
        end.offer(requests.remove());
      }
      byte[] reply = end.takeBytes();
      if (reply.length > 0) {
        from.inTurn(() -> listener.onReceived(reply));
      }
    }

    @Override
    public void send(byte[] bytes) {
      peerBytes += bytes.length;
      peerRequests += REQUEST.split(RespArrayBuilder.text(bytes), -1).length - 1;
      requests.add(bytes);
    }

    @Override
    public long unsentBytes() {
      return 0;
    }

    @Override
    public void close() {
      peerWires.remove(this);
      end.close();
    }
  }

  public ShardsRig(Random random, int shardCount, int proxyCount) {
    this.topology = ProxyHarness.topology(shardCount, 1, 1);
    this.random = random;
    for (int i = 0; i < shardCount; i++) {
      int from = i;
      shards.add(
          new ShardRig(
              DebugAccess.NO, "shard-" + i, (to, listener) -> connect(from, to, listener)));
      shards.get(i).transactions.onTopology(topology);
      shards.get(i).policy.maxClients = 1000;
      shards.get(i).state.slots = SlotSet.even(i, shardCount);
    }
    for (int i = 0; i < proxyCount; i++) {
      add(new ProxyHarness(), i);
    }
  }

  private PeerWire connect(int from, Endpoint to, PeerConnector.Listener listener) {
    peerWires.add(new PeerWire(shards.get(from), to.port() % 1000 - 1, listener));
    return peerWires.getLast();
  }

  void add(ProxyHarness proxy, int number) {
    proxy.random = number;
    proxy.topology(topology);
    proxies.add(proxy);
  }

  // ---- time

  /** Advances the simulation by delivering on randomly chosen connections. */
  public void step() {
    if (++steps % STEPS_PER_TICK == 0) {
      shards.forEach(shard -> shard.nowMs += 100);
      shards.forEach(ShardRig::tick);
    }
    shards.forEach(ShardRig::fireTimers);
    if (!peerWires.isEmpty()) {
      peerWires.get(random.nextInt(peerWires.size())).deliver();
    }
    ProxyHarness proxy = proxies.get(random.nextInt(proxies.size()));
    if (random.nextInt(25) == 0) {
      proxy.advance(5);
    }
    List<FakeLink> open = new ArrayList<>();
    proxies.forEach(each -> open.addAll(each.links));
    open.removeIf(link -> link.closed);
    if (!open.isEmpty()) {
      serve(open.get(random.nextInt(open.size())));
    }
  }

  private void serve(FakeLink link) {
    if (link.isRepeatingHandshake && !link.ready) {
      greet(wires.get(link).end);
      link.accept();
      return;
    }
    if (!link.ready) {
      ShardRig.Connection end = shards.get(link.upstream.shard().index()).connect();
      greet(end);
      wires.put(link, new Wire(end));
      link.accept();
      return;
    }
    Wire wire = wires.get(link);
    split(link.receivedBytes(), wire.requests);
    split(wire.end.takeBytes(), wire.replies);
    if (!wire.requests.isEmpty() && wire.end.isIdle() && random.nextBoolean()) {
      execute(wire, wire.requests.remove());
    }
    split(wire.end.takeBytes(), wire.replies);
    if (!wire.replies.isEmpty() && random.nextBoolean()) {
      try {
        link.reply(wire.replies.remove());
      } catch (ProtocolException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private static void greet(ShardRig.Connection end) {
    ProxySocket socket = new ProxySocket("proxy");
    socket.markRetriesLockedKeys();
    end.client.session().proxy(socket);
    end.client.session().select(0);
  }

  private static void execute(Wire wire, byte[] request) {
    CommandBatch command = BufferedRequest.parse(request, 0, request.length, -1);
    String name =
        new String(command.copy(0, 1 % command.argumentCount(0), 9), StandardCharsets.UTF_8);
    if (name.equals("WAIT")) {
      // Answer as if all replicas had every write.
      String id = new String(command.copy(0, 2, 20), StandardCharsets.UTF_8);
      wire.replies.add("+OK\r\n".getBytes(StandardCharsets.UTF_8));
      wire.replies.add(
          (">3\r\n$4\r\nwait\r\n:" + id + "\r\n:1\r\n").getBytes(StandardCharsets.UTF_8));
    } else {
      wire.end.offer(request);
    }
  }

  /** Splits bytes into RESP frames. This works for both requests and replies. */
  private static void split(byte[] bytes, ArrayDeque<byte[]> to) {
    int at = 0;
    try {
      while (at < bytes.length) {
        int end = new ReplyScanner().scan(bytes, at, bytes.length);
        to.add(Arrays.copyOfRange(bytes, at, end));
        at = end;
      }
    } catch (ProtocolException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Breaks a proxy's connection, dropping the data in flight. */
  void breakConnection() {
    ProxyHarness proxy = proxies.get(random.nextInt(proxies.size()));
    List<FakeLink> open = proxy.links.stream().filter(link -> !link.closed && link.ready).toList();
    if (!open.isEmpty()) {
      lose(open.get(random.nextInt(open.size())));
    }
  }

  /** Makes the open connections between shards silently drop all data. */
  void silencePeerConnections() {
    peerWires.forEach(wire -> wire.isSilent = true);
  }

  /** Breaks a connection between two shards. */
  void breakPeerConnection() {
    if (!peerWires.isEmpty()) {
      PeerWire wire = peerWires.get(random.nextInt(peerWires.size()));
      wire.from.inTurn(wire.listener::onClosed);
    }
  }

  /** Breaks the connections that a shard has opened to other shards. */
  void breakPeerConnectionsFrom(ShardRig shard) {
    List.copyOf(peerWires).stream()
        .filter(wire -> wire.from == shard)
        .forEach(wire -> shard.inTurn(wire.listener::onClosed));
  }

  private void lose(FakeLink link) {
    wires.get(link).end.close();
    link.closed = true;
    link.lose();
  }

  /** Simulates a proxy crash. */
  void kill(ProxyHarness proxy) {
    proxies.remove(proxy);
    proxy.links.stream()
        .filter(link -> !link.closed && link.ready)
        .forEach(link -> wires.get(link).end.close());
  }

  /** Runs until the condition holds. */
  public void runUntil(BooleanSupplier condition) {
    boolean isMet = condition.getAsBoolean();
    for (int i = 0; i < 100_000 && !isMet; i++) {
      step();
      isMet = condition.getAsBoolean();
    }
    assertThat(isMet).as("the awaited condition").isTrue();
  }

  /** Runs until no shard has a lock or a commit record. */
  public void awaitRest() {
    runUntil(() ->
        shards.stream()
            .allMatch(shard ->
                shard.keyspace.locks().isEmpty()
                    && shard.keyspace.commitRecords().all().isEmpty()));
  }

  /** Delivers all pending messages. */
  void settle() {
    for (int i = 0; i < 3000; i++) {
      step();
    }
  }

  // ---- clients

  /** Sends a command to a shard on a new connection and returns the reply. */
  public String ask(int shard, String... words) {
    ShardRig.Connection end = shards.get(shard).connect();
    end.offer(CommandText.of(words));
    String reply = end.take();
    end.close();
    return reply;
  }

  /** Sends a client's commands and returns the complete replies. */
  public String call(ProxyHarness.FakeClient client, String... lines) {
    client.send(lines);
    StringBuilder all = new StringBuilder();
    int replies = 0;
    for (int i = 0; i < 20_000 && replies < lines.length; i++) {
      step();
      String some = client.replies();
      if (!some.isEmpty()) {
        all.append(all.isEmpty() ? "" : "|").append(some);
        replies = count(all + "|");
      }
    }
    assertThat(replies).as("%s: %s", List.of(lines), all).isEqualTo(lines.length);
    return all.toString();
  }

  private static int count(String replies) {
    byte[] bytes = replies.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    ArrayDeque<byte[]> each = new ArrayDeque<>();
    split(bytes, each);
    return each.size();
  }
}
