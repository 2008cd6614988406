package io.vedette.tests.simulation.server;

import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import io.vedette.control.message.Incident;
import io.vedette.control.message.ToMember;
import io.vedette.node.copy.CopyAdapters;
import io.vedette.node.copy.CopyAssembly;
import io.vedette.node.copy.CopyEnvironment;
import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.ShardMessageHandler;
import io.vedette.node.engine.dispatch.ShardMessageHandlerAccess;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.engine.socket.ClientConnectionAccess;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.subsystem.control.CopyControlMessage;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.replication.replica.MasterConnector;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.service.Supervision;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.list.ListValue;
import io.vedette.tests.simulation.world.SimChannel;
import io.vedette.tests.simulation.world.SimSocket;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * A shard copy with all the real subsystems of a {@link CopyAssembly}. Only the adapters to actors,
 * sockets and threads are replaced.
 */
final class SimCopy implements ShardClock, CopyHost {
  private static final int TICK_MS = 100;

  /**
   * The minimum timer delay. A real event loop polls its sockets before it runs a timer, even one
   * without a delay.
   */
  private static final long MIN_TIMER_US = 20;

  private static final long SCRIPT_SLICE_US = 100_000;

  static final ProcessInfo FACTS = new JvmProcessInfo("simulated", "", Supervision.NO);

  /** Runs the code of a simulated adapter in order with the copy's other messages. */
  private record Step(Runnable action) implements SubsystemMessage {}

  private final SimNode node;
  private final String shard;
  private final Endpoint port;
  private final PortSettings portSettings;
  private final Keyspace keyspace;
  private final ShardCopyContext context;
  private final CopyAssembly parts;
  private final ShardMessageHandler duties;
  private final Deque<Runnable> diskTasks = new ArrayDeque<>();
  private boolean isPortOpen;
  private long ticks;

  SimCopy(SimNode node, Endpoint port, Path directory, CopyMembership membership) {
    this.node = node;
    this.shard = membership.shard();
    this.port = port;
    this.portSettings = new PortSettings(node.memory().ledger());
    this.keyspace = node.newKeyspace();
    Users users = new Users();
    ShardCopyContext copy =
        new ShardCopyContext(
            new CopySettings(node.config(), this::execute),
            this,
            node.scheduler().random().split(),
            ports(),
            keyspace,
            new Authenticator(users, new AuthRateLimiter()));
    copy.messages().register(Step.class, step -> step.action().run());
    MasterConnector masters = (target, toMessage) -> new SimMasterLink(this, target, toMessage);
    CopyEnvironment environment =
        new CopyEnvironment(
            new CopyDescriptor(directory, port.port(), true),
            this,
            portSettings,
            null,
            new UserReplication(users, (_, _) -> {}),
            node.memory(),
            FACTS,
            node.shutdown().coordinator(),
            Optional.empty(),
            Optional.of(membership));
    CopyAdapters adapters =
        new CopyAdapters(
            Optional.of(new SimReplicationPort(this, masters)),
            Optional.of(masters),
            Optional.of(new SimPeerConnector(this)),
            Optional.of(new SimSnapshotFiles(this)),
            Optional.of(new SimAofDisk(this, directory)),
            Optional.of(task -> afterDiskAccess(0, task)),
            Optional.of(new SimLoader(this)),
            Optional.of(node.crashRecord(shard)),
            false);
    this.context = copy;
    this.parts = new CopyAssembly(copy, environment, adapters);
    this.duties = parts.start();
    node.every(TICK_MS, this::onTickDue);
  }

  private void onTickDue() {
    if (node.isTicking()) {
      ShardMessageHandlerAccess.onTickDue(duties);
    }
  }

  private ShardRuntime ports() {
    return new ShardRuntime(
        new ChildActorsAdapter(
            () -> fail("A part starts an actor; the simulation needs a seam there")),
        loop(),
        this::tell,
        client -> tell(new ShardMessage.Input(client)),
        this::resumeStalled,
        this::schedule);
  }

  private Runnable schedule(long delayMs, ShardMessage message) {
    AtomicBoolean isCanceled = new AtomicBoolean();
    node.schedule(
        message == ShardMessage.ResumeScript.INSTANCE
            ? SCRIPT_SLICE_US
            : Math.max(MIN_TIMER_US, delayMs * 1000),
        () -> {
          if (!isCanceled.get()) {
            tell(message);
          }
        });
    return () -> isCanceled.set(true);
  }

  void resumeStalled() {
    ShardMessageHandlerAccess.resumeStalled(duties);
  }

  /** A minimal event loop: subsystems only schedule tasks and ignore the returned future. */
  private ScheduledExecutorService loop() {
    return implement(
        ScheduledExecutorService.class,
        (_, method, arguments) -> {
          if (!method.getName().equals("schedule")) {
            throw new UnsupportedOperationException(method.toString());
          }
          long delayUs = ((TimeUnit) arguments[2]).toMicros((Long) arguments[1]);
          node.schedule(Math.max(MIN_TIMER_US, delayUs), (Runnable) arguments[0]);
          return null;
        });
  }

  private static <T> T implement(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(SimCopy.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  SimNode node() {
    return node;
  }

  Endpoint port() {
    return port;
  }

  String shard() {
    return shard;
  }

  /** Reads a list from memory, ignoring locks and the copy's role. */
  List<String> list(String key) {
    return list(keyspace, key);
  }

  static List<String> list(Keyspace keyspace, String key) {
    byte[] name = key.getBytes(StandardCharsets.US_ASCII);
    Object entry = keyspace.database(0).peek(name, 0, name.length);
    if (entry == null) {
      return List.of();
    }
    ListValue list = ListValue.KIND.of(entry);
    return Stream.of(list.texts(0, (int) list.elements(), false))
        .map(text -> new String(text, StandardCharsets.US_ASCII))
        .toList();
  }

  boolean hasWholeShardLock() {
    return keyspace.locks().hasWholeShardLock();
  }

  Keyspace keyspace() {
    return keyspace;
  }

  ShardCopyContext context() {
    return context;
  }

  CopyAssembly parts() {
    return parts;
  }

  @Override
  public String toString() {
    return port.toString();
  }

  // ---- the mailbox

  /** Returns how many ticks the copy has not skipped. */
  long ticks() {
    return ticks;
  }

  void tell(ShardMessage message) {
    ticks += message == ShardMessage.Tick.INSTANCE ? 1 : 0;
    node.execute(() -> ShardMessageHandlerAccess.handle(duties, message));
  }

  void execute(Runnable task) {
    tell(new Step(task));
  }

  void after(long delayUs, Runnable task) {
    node.schedule(Math.max(MIN_TIMER_US, delayUs), () -> execute(task));
  }

  /** Like {@link #after}, but the task also waits while the disk hangs. Tasks keep their order. */
  void afterDiskAccess(long delayUs, Runnable task) {
    after(
        delayUs,
        () -> {
          diskTasks.add(task);
          runDiskTasks();
        });
  }

  void runDiskTasks() {
    while (!node.isDiskHung() && !diskTasks.isEmpty()) {
      diskTasks.remove().run();
    }
  }

  void onControlMessage(ToMember message) {
    tell(new CopyControlMessage.Received(message));
  }

  // ---- the RESP port

  boolean isPortOpen() {
    return isPortOpen;
  }

  void openPort() {
    isPortOpen = true;
    node.network().listen(port, this::accept);
  }

  private SimSocket.Handler accept(SimSocket socket) {
    return node.eventLoop() == null
        ? new SimCopyConnection(this, port, socket)
        : SimChannel.accept(
            node.eventLoop(),
            socket,
            ClientConnectionAccess.create(portSettings, this, socket.number(), this::tell));
  }

  void closePort() {
    isPortOpen = false;
    node.network().stopListening(port);
  }

  // ---- process services for the subsystems

  @Override
  public long wallMs() {
    return node.wallMs();
  }

  @Override
  public long monotonicNs() {
    return node.monotonicNs()
        + (node.hasSlowScripts() && isYieldCheck() ? SCRIPT_SLICE_US * 1000 : 0);
  }

  /** Virtual time stands still during a task, so a script would never use up its time slice. */
  private static boolean isYieldCheck() {
    return StackWalker.getInstance()
        .walk(frames -> frames.limit(4).anyMatch(it -> it.getMethodName().equals("yieldIfDue")));
  }

  @Override
  public void onServing() {
    node.scheduler().trace(() -> port + " has loaded its data");
  }

  @Override
  public void onIncident(Incident incident) {
    node.incidents().add(incident);
  }

  @Override
  public void onRetired() {
    closePort();
  }

  @Override
  public void fail(String reason) {
    throw new IllegalStateException("The copy at " + port + " failed: " + reason);
  }

  @Override
  public void fail(Throwable cause) {
    throw new IllegalStateException("The copy at " + port + " failed: " + cause, cause);
  }
}
