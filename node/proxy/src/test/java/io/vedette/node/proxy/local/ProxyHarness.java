package io.vedette.node.proxy.local;

import io.vedette.control.message.ExternalAddress;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SiblingLoop;
import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.node.proxy.config.DatabaseDirectives;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.routing.CommandRouter;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.FailoverBufferLimit;
import io.vedette.node.proxy.upstream.subscription.SubscriptionConnection;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.transport.CpuList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Runs one proxy event loop without sockets, with scripted shards, fake clients and a manual clock.
 */
public final class ProxyHarness implements ProxyCore.Shell {
  public static final long PARK_TIMEOUT_MS = 1000;
  public static final long PARK_MAX_BYTES = 10_000;

  /** The settings that were published to the whole database. */
  final Map<String, String> told = new TreeMap<>();

  public final ProxyCore core;
  public final CommandRouter router;
  final LocalCommands local;
  public final ClientRegistry registry = new ClientRegistry(100);
  final ProxySettings settings;
  public final List<FakeLink> links = new ArrayList<>();

  /** Other event loops, which have clients. */
  public final List<SiblingLoop> neighbours = new ArrayList<>();

  /** The fake random number. */
  public int random;

  private final List<ProxySession> sessions = new ArrayList<>();
  private long nowMs = 1_000_000;
  private boolean flushWanted;

  /** The password of the cluster's other processes. */
  static final String MEMBER = "member's";

  private boolean tickWanted;

  private record Task(long dueMs, Runnable task) {}

  private final List<Task> later = new ArrayList<>();

  public ProxyHarness() {
    this("");
  }

  public ProxyHarness(String password) {
    this(password, false);
  }

  /**
   * @param isAtomic whether all cross-shard commands are atomic
   */
  public ProxyHarness(String password, boolean isAtomic) {
    this(password, isAtomic, Optional::of);
  }

  ProxyHarness(String password, boolean isAtomic, DatabaseDirectives databaseDirectives) {
    this(password, isAtomic, databaseDirectives, PARK_TIMEOUT_MS);
  }

  public static ProxyHarness withParkTimeout(long timeoutMs) {
    return new ProxyHarness("", false, Optional::of, timeoutMs);
  }

  private ProxyHarness(
      String password,
      boolean isAtomic,
      DatabaseDirectives databaseDirectives,
      long parkTimeoutMs) {
    Endpoint control = new Endpoint("127.0.0.1", 1);
    ProxyConfig config =
        new ProxyConfig(
            "proxy-1",
            "vedette",
            List.of("127.0.0.1"),
            "127.0.0.1",
            0,
            0,
            ExternalAddress.NONE,
            control,
            new SentinelDirectory(List.of()),
            password,
            false,
            () -> "",
            given -> new String(given, StandardCharsets.UTF_8).equals(MEMBER),
            16,
            100,
            0,
            511,
            parkTimeoutMs,
            PARK_MAX_BYTES,
            isAtomic ? AtomicCommandsMode.YES : AtomicCommandsMode.NO,
            false,
            0,
            1,
            CpuList.ANY,
            "",
            databaseDirectives);
    settings = new ProxySettings(config, Map.of("port", "6379"), registry);
    settings.setPublishers(told::put, (name, fallback) -> told.put(name, "removed: " + fallback));
    ProxyProcessInfo facts =
        new ProxyProcessInfo(
            config,
            registry,
            "0".repeat(40),
            1,
            "test",
            0,
            settings,
            new LongAdder(),
            new CommandCounter(),
            () -> 6379);
    core =
        new ProxyCore(
            new FailoverBufferLimit(PARK_MAX_BYTES, parkTimeoutMs), MemoryLedger.ofProcess(), this);
    local = new LocalCommands(core, facts, Runnable::run);
    router = new CommandRouter(core, CommandTable.standard(), local);
    core.updateClock(nowMs * 1_000_000);
  }

  /** Returns a topology with all masters on the given node. */
  public static Topology topology(int shards, long epoch, int node) {
    List<Shard> all = new ArrayList<>();
    for (int i = 0; i < shards; i++) {
      all.add(shard(i, SlotSet.even(i, shards), epoch, node));
    }
    return new Topology(new TopologyVersion(epoch, 1), all);
  }

  /** Returns a shard with its master on the given node, with a fixed incarnation. */
  public static Shard shard(int index, SlotSet slots, long epoch, int node) {
    Endpoint endpoint = new Endpoint("127.0.0.1", 1000 * node + index + 1);
    CopyLocation copy = new CopyLocation("node-" + node, endpoint, new Endpoint("127.0.0.1", 1));
    return new Shard("shard-" + index, slots, epoch, "node-" + node, 7, List.of(copy));
  }

  /** The topology after some slots have gone from one shard to another, as sentinels commit it. */
  public static Topology moved(Topology before, SlotSet slots, int from, int to, long epoch) {
    Shard giver = before.shards().get(from);
    Shard taker = before.shards().get(to);
    return new Topology(
        new TopologyVersion(epoch, 1),
        before
            .with(
                giver
                    .withMaster(giver.master(), giver.masterIncarnation(), epoch)
                    .withSlots(giver.slots().without(slots)),
                taker
                    .withMaster(taker.master(), taker.masterIncarnation(), epoch)
                    .withSlots(taker.slots().with(slots)))
            .shards(),
        List.of(),
        before.handovers() + 1);
  }

  public void topology(Topology topology) {
    core.onTopology(topology);
    iterate();
  }

  /** Completes the handshake of every pending upstream connection. */
  public void accept() {
    for (FakeLink link : List.copyOf(links)) {
      if (!link.ready && !link.closed) {
        link.accept();
      }
    }
    iterate();
  }

  /** Ends the loop iteration. */
  public void iterate() {
    while (flushWanted) {
      flushWanted = false;
      core.flush();
    }
  }

  public void advance(long ms) {
    for (long i = 0; i < ms; i += 5) {
      nowMs += 5;
      core.updateClock(nowMs * 1_000_000);
      if (tickWanted) {
        tickWanted = false;
        core.tick();
      }
      List<Task> due = later.stream().filter(task -> task.dueMs <= nowMs).toList();
      later.removeAll(due);
      due.forEach(task -> task.task.run());
      iterate();
    }
  }

  /**
   * Sends a client's command, completes any new connection to the shard, and delivers the shard's
   * replies.
   */
  public void exchange(FakeClient client, String command, int shard, String... replies) {
    client.send(command);
    accept();
    link(shard).reply(replies);
  }

  public FakeClient client() {
    return new FakeClient();
  }

  /** The newest connection to the shard of that index, except for bypasses. */
  public FakeLink link(int shard) {
    return links.stream()
        .filter(link -> link.upstream.shard().index() == shard)
        .filter(link -> !(link.upstream instanceof Carrier carrier && carrier.isBypass()))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  /** Returns the newest Pub/Sub connection to the given shard. */
  public FakeLink messages(int shard) {
    return links.stream()
        .filter(link ->
            link.upstream instanceof SubscriptionConnection
                && link.upstream.shard().index() == shard)
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  @Override
  public UpstreamSocket connect(SocketOwner upstream) {
    FakeLink link = new FakeLink(upstream);
    links.add(link);
    return link;
  }

  @Override
  public void scheduleFlush() {
    flushWanted = true;
  }

  @Override
  public void scheduleTick() {
    tickWanted = true;
  }

  @Override
  public Runnable after(long delayMs, Runnable task) {
    Task added = new Task(nowMs + delayMs, task);
    later.add(added);
    return () -> later.remove(added);
  }

  @Override
  public List<ProxySession> sessions() {
    return sessions;
  }

  @Override
  public List<SiblingLoop> siblingLoops() {
    return neighbours;
  }

  @Override
  public void afterInput(Consumer<ProxyCore> task) {
    task.accept(core);
  }

  @Override
  public void execute(Runnable task) {
    task.run();
  }

  @Override
  public long wallMicros() {
    return nowMs * 1000;
  }

  @Override
  public int randomBelow(int bound) {
    return random;
  }

  /** A connection to a shard; the test plays the shard. */
  public final class FakeLink implements UpstreamSocket {
    public final SocketOwner upstream;
    public ShardTarget target;
    public boolean ready;
    public boolean isReading = true;

    /** Whether the handshake is being repeated. */
    public boolean isRepeatingHandshake;

    public boolean closed;
    private final StringBuilder received = new StringBuilder();

    public FakeLink(SocketOwner upstream) {
      this.upstream = upstream;
      this.target = upstream.target();
    }

    public void accept() {
      ready = true;
      upstream.onReady(this);
      iterate();
    }

    /**
     * Returns the commands received since the last call, separated by commas, with spaces between
     * arguments.
     */
    public String received() {
      String text = received.toString();
      received.setLength(0);
      CommandBatch batch = parse(text);
      List<String> commands = new ArrayList<>();
      for (int i = 0; i < batch.size(); i++) {
        List<String> words = new ArrayList<>();
        for (int j = 0; j < batch.argumentCount(i); j++) {
          words.add(CommandErrors.text(batch, i, j, Integer.MAX_VALUE));
        }
        commands.add(String.join(" ", words));
      }
      return String.join(", ", commands);
    }

    /** Like {@link #received}, but returns the raw bytes. */
    public byte[] receivedBytes() {
      byte[] bytes = received.toString().getBytes(StandardCharsets.ISO_8859_1);
      received.setLength(0);
      return bytes;
    }

    /** Sends complete replies as raw bytes. */
    public void reply(byte[] replies) throws ProtocolException {
      upstream.onProgress();
      int at = 0;
      while (at < replies.length) {
        int end = new ReplyScanner().scan(replies, at, replies.length);
        if (end < 0 || !upstream.onReply(replies, at, end)) {
          throw new IllegalStateException("not a reply to anything");
        }
        at = end;
      }
      iterate();
    }

    /** Sends replies, each a complete one, {@code |} standing for the line end. */
    public void reply(String... replies) {
      upstream.onProgress();
      for (String reply : replies) {
        byte[] bytes = (reply.replace("|", "\r\n") + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        try {
          if (new ReplyScanner().scan(bytes, 0, bytes.length) != bytes.length) {
            throw new IllegalArgumentException("not one reply: " + reply);
          }
        } catch (ProtocolException e) {
          throw new IllegalArgumentException(e);
        }
        if (!upstream.onReply(bytes, 0, bytes.length)) {
          throw new IllegalStateException("a reply to nothing: " + reply);
        }
      }
      iterate();
    }

    /** Rejects the handshake, as a master of a different epoch does. */
    public void refuse() {
      if (isRepeatingHandshake) {
        ready = true;
        upstream.onStillRefused(this);
        iterate();
      } else {
        lose();
      }
    }

    /** Simulates a connection failure. */
    public void lose() {
      if (ready) {
        upstream.onSocketLost(this);
      } else {
        upstream.onConnectFailed(this);
      }
      iterate();
    }

    @Override
    public void write(byte[] bytes, int from, int to) {
      received.append(new String(bytes, from, to - from, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void flush() {
      // Writes take effect immediately.
    }

    @Override
    public void setReading(boolean on) {
      isReading = on;
    }

    @Override
    public void repeatHandshake() {
      ready = false;
      isRepeatingHandshake = true;
      target = upstream.target();
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  ProxyUsers users() {
    return local.users();
  }

  /** A client of the proxy. */
  public final class FakeClient implements ClientOutput {
    /** Whether the socket holds an end of input that the proxy has not read. */
    public boolean hasUnreadClose;

    public boolean isReset;

    public final ProxySession session;
    public boolean writable = true;

    /** If not null, large replies have to wait, and their retries are added here. */
    public List<Runnable> postponed;

    public boolean reading = true;
    public boolean closed;

    /** Makes {@link #append} throw. */
    public boolean failsToAppend;

    /** Makes {@link #hasClientClosed} throw. */
    public boolean failsToProbe;

    private final StringBuilder output = new StringBuilder();

    public FakeClient() {
      ProxyClientInfo info =
          new ProxyClientInfo(
              registry.nextId(), "127.0.0.1:5", "127.0.0.1:6", nowMs, this::close, Runnable::run);
      registry.add(info);
      session = new ProxySession(core, router, this, info);
      sessions.add(session);
      local.users().onConnected(info);
    }

    /** Sends inline commands, all in one read. */
    public FakeClient send(String... lines) {
      StringBuilder resp = new StringBuilder();
      for (String line : lines) {
        String[] words = line.split(" ");
        resp.append('*').append(words.length).append("\r\n");
        for (String word : words) {
          resp.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
      }
      reading &= session.input.run(parse(resp.toString()));
      iterate();
      return this;
    }

    /** Closes the connection, as the client does. */
    public void leave() {
      session.onClosed();
    }

    /** Returns the replies since the last call, with {@code |} for line breaks. */
    public String replies() {
      String text = output.toString();
      output.setLength(0);
      return text.isEmpty() ? "" : text.substring(0, text.length() - 2).replace("\r\n", "|");
    }

    @Override
    public void append(byte[] bytes, int from, int to) {
      if (failsToAppend) {
        throw new InjectedFailure();
      }
      output.append(new String(bytes, from, to - from, StandardCharsets.ISO_8859_1));
    }

    @Override
    public boolean hasClientClosed() {
      if (failsToProbe) {
        throw new InjectedFailure();
      }
      return hasUnreadClose;
    }

    @Override
    public boolean isReset() {
      return isReset;
    }

    @Override
    public boolean hasOutputCapacity() {
      return writable;
    }

    @Override
    public boolean hasRoomFor(long replyBytes) {
      return postponed == null;
    }

    @Override
    public boolean reserveReply(long bytes) {
      return postponed == null;
    }

    @Override
    public void awaitReplyMemory(long bytes, Runnable onTurn) {
      postponed.add(onTurn);
    }

    @Override
    public long queuedBytes() {
      return output.length();
    }

    @Override
    public void setReading(boolean on) {
      reading = on;
    }

    @Override
    public void closeAfterOutput() {
      closed = true;
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private static final class InjectedFailure extends Error {
    private static final long serialVersionUID = 1;
  }

  @Override
  public void onClientAborted(String client, Throwable cause) {
    if (!(cause instanceof InjectedFailure)) {
      throw new AssertionError(cause);
    }
  }

  private static CommandBatch parse(String resp) {
    byte[] bytes = resp.getBytes(StandardCharsets.ISO_8859_1);
    CommandBatch batch = new CommandBatch();
    batch.append(bytes, 0, bytes.length);
    try {
      new RequestParser().parse(batch, io.vedette.protocol.resp.RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new IllegalArgumentException(resp, e);
    }
    return batch;
  }
}
