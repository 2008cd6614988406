package io.vedette.node.engine;

import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AccessGuard;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.message.Incident;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.ClientPolicy;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.engine.dispatch.ShardCore;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.stats.CopyStats;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.subsystem.acl.AccessSubsystem;
import io.vedette.node.subsystem.client.ClientSubsystem;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.diagnostics.CommandRecorder;
import io.vedette.node.subsystem.diagnostics.DiagnosticsSettings;
import io.vedette.node.subsystem.diagnostics.DiagnosticsSubsystem;
import io.vedette.node.subsystem.keyspace.KeyspaceSubsystem;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.memory.MemoryShare;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.once.ExactlyOnceSubsystem;
import io.vedette.node.subsystem.pubsub.PubSub;
import io.vedette.node.subsystem.pubsub.PubSubSubsystem;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.script.ScriptSubsystem;
import io.vedette.node.subsystem.tracking.CacheInvalidation;
import io.vedette.node.subsystem.tracking.TrackingSubsystem;
import io.vedette.node.subsystem.transaction.TransactionSubsystem;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.Commands;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A test fixture that runs a shard's core without sockets. It takes inline commands and returns
 * RESP text.
 */
public final class ShardRig {
  public final SetCopyState state = new SetCopyState();

  public long nowMs = 1_700_000_000_000L;

  /** The time that seems to pass between two timed calls of a script. */
  public long scriptCallMs;

  /** The time that seems to pass between two reads of the monotonic clock. */
  public long clockStepNs;

  /** Refuses other shards' keys. */
  public SlotGuard slots = SlotGuard.NONE;

  /** The guard that the copy uses; it delegates to {@link #slots}. */
  public final SlotGuard slotGuard = guard();

  /** The process statistics that MEMORY reports. */
  public ProcessInfo process;

  /** The calls to the replication port, with their arguments. */
  public final List<String> asked = new ArrayList<>();

  /** Whether the messages of WAIT stay in {@link #heldWaitMessages} until a test delivers them. */
  public boolean holdsWaitMessages;

  public final ArrayDeque<WaitMessage> heldWaitMessages = new ArrayDeque<>();

  public final ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));
  public final Keyspace keyspace = new Keyspace(16, new Random(7), (database, key) -> {});

  /** The copy itself, without files and without a role. */
  public final ShardCopyContext copy;

  public final HeldReplies held;
  public final Authenticator authenticator = new Authenticator(new Users(), new AuthRateLimiter());
  public final Commands commands;
  public final CopyStats stats;
  public final ClientPolicy policy;
  public final Clients clients;
  public final ServerContext server;
  public final PubSubSubsystem pubSubSubsystem;
  public final PubSub pubSub;
  public final CacheInvalidation tracking;
  public final KeyspaceEvents events;
  public final List<Incident> incidents = new ArrayList<>();
  public final DiagnosticsSubsystem diagnostics;
  public final CommandRecorder observation;
  public final DiagnosticsSettings observe;
  public final Replication replication;
  public final ReplicationLog log;
  public final BlockedClientHandler blocking;
  public final MaxMemoryEnforcer memory;
  public final KeyspaceSnapshots snapshots;
  public final ConfirmSubsystem confirm;
  public final CommandInvoker calls;
  private final List<RigTimer> timers = new ArrayList<>();
  private final List<ClientInputQueue> resumed = new ArrayList<>();
  private boolean running;
  private final ShardCore core;
  private final ScriptScheduler turn;
  private final MemorySubsystem memoryPart;
  private ExactlyOnceSubsystem exactlyOnce;
  private long nextId;

  /** Null unless the shard takes part in cross-shard transactions. */
  public final TransactionSubsystem transactions;

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

  public ShardRig(DebugAccess debugAccess) {
    this(debugAccess, null, null);
  }

  /** A single server in a process with this memory. */
  public ShardRig(MemoryShare share) {
    this(DebugAccess.NO, null, null, share);
  }

  /** A master of the named shard that reaches other masters through the connector. */
  public ShardRig(DebugAccess debugAccess, String shard, PeerConnector peers) {
    this(debugAccess, shard, peers, MemorySubsystem.ofEmbeddedServer());
  }

  private ShardRig(DebugAccess debugAccess, String shard, PeerConnector peers, MemoryShare share) {
    config.put(DebugAccess.ENABLE_DEBUG_COMMAND, debugAccess);
    config.put(LoginDirectives.MAXCLIENTS, 3);
    copy =
        new ShardCopyContext(
            new CopySettings(config, Runnable::run),
            new RigClock(),
            new Random(shard == null ? 3 : shard.hashCode()),
            new ShardRuntime(
                null, null, this::on, this::resumeInTurn, this::resumeStalled, this::schedule),
            keyspace,
            authenticator);
    copy.bindState(state);
    held = copy.held();
    commands = copy.commands();
    stats = copy.stats();
    policy = copy.policy();
    clients = copy.clients();
    server = copy.server();
    events = copy.events();

    CopyDescriptor place = new CopyDescriptor(Path.of(""), 0, false);
    PortSettings port = new PortSettings(MemoryLedger.ofProcess());
    UserReplication accounts = new UserReplication(authenticator.users(), (name, rules) -> {});
    new KeyspaceSubsystem(copy);
    AccessGuard access = new AccessSubsystem(copy, port, accounts, () -> slotGuard).guard();
    ClientPause pause = new ClientSubsystem(copy, port, this::blockedClients).pause();
    diagnostics = new DiagnosticsSubsystem(copy, shard, incidents::add);
    observation = diagnostics.recorder();
    observe = observation.settings();
    confirm = new ConfirmSubsystem(copy);
    ReplicationSubsystem replicationSubsystem =
        new ReplicationSubsystem(copy, place, observation, null, Optional.of(port()));
    replication = replicationSubsystem.replication();
    snapshots = replicationSubsystem.snapshots();
    log = replication.log();
    memoryPart =
        new MemorySubsystem(
            copy, share, process(), replication, Durability.NONE, this::isScriptPaused);
    memory = memoryPart.limit();
    pubSubSubsystem = new PubSubSubsystem(copy);
    pubSub = pubSubSubsystem.pubSub();
    tracking = new TrackingSubsystem(copy, place).tracking();
    KeyIsolation isolation = new KeyIsolation(copy, replication, pubSub);
    CommandPipeline serving =
        new CommandPipeline(
            copy, replication, access, slotGuard, observation, confirm, isolation.hooks());
    calls = serving.invoker();
    blocking = serving.blocking();
    ShardClock hasty = new AutoAdvancingClock();
    ScriptSubsystem script =
        new ScriptSubsystem(copy, replication, access, calls, isolation, hasty);
    state.lacksMemory = memory::isFull;
    state.lacksMemoryForClientState = memory::isFullOfClientState;
    log.keepBacklog();
    turn = new ScriptScheduler(script.scripts(), calls, hasty, copy);
    core = new ShardCore(copy, serving, replication, observation, pause, memory, turn);
    confirm.connect(replication, Durability.NONE, _ -> {});
    List<Subsystem> parts =
        new ArrayList<>(List.of(confirm, replicationSubsystem, memoryPart, serving));
    if (shard == null) {
      transactions = null;
    } else {
      InternalCommands internal =
          new InternalCommands(copy, core, serving, replication, pause, turn);
      transactions =
          new TransactionSubsystem(
              copy,
              shard,
              replication,
              confirm,
              memory,
              isolation,
              internal,
              new CutHolds(),
              peers,
              _ -> false,
              () -> true);
      parts.add(transactions);
      exactlyOnce = new ExactlyOnceSubsystem(copy, internal);
      parts.add(exactlyOnce);
    }
    copy.install(parts);
  }

  /** Whether a script is paused halfway. */
  public boolean isScriptPaused() {
    return turn.isPaused();
  }

  private BlockedClients blockedClients() {
    return blocking.clients();
  }

  /** Delegates to {@link #process}, which a test sets after construction. */
  private ProcessInfo process() {
    return (ProcessInfo)
        Proxy.newProxyInstance(
            ProcessInfo.class.getClassLoader(),
            new Class<?>[] {ProcessInfo.class},
            (proxy, method, arguments) -> method.invoke(process, arguments));
  }

  private SlotGuard guard() {
    return new SlotGuard() {
      @Override
      public boolean isOn() {
        return slots.isOn();
      }

      @Override
      public boolean redirectsClients() {
        return slots.redirectsClients();
      }

      @Override
      public Refusal refusal(CommandSpec spec, Session session, CommandBatch batch, int command) {
        return slots.refusal(spec, session, batch, command);
      }

      @Override
      public Refusal moved(CommandSpec spec, CommandBatch batch, int command) {
        return slots.moved(spec, batch, command);
      }
    };
  }

  private ReplicationPort port() {
    return (ReplicationPort)
        Proxy.newProxyInstance(
            ReplicationPort.class.getClassLoader(),
            new Class<?>[] {ReplicationPort.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("tell")) {
                tell((WaitMessage) arguments[0]);
                return null;
              }
              asked.add(method.getName() + Arrays.toString(arguments));
              return idle(method.getReturnType());
            });
  }

  private void tell(WaitMessage message) {
    if (holdsWaitMessages) {
      heldWaitMessages.add(message);
    } else if (running) {
      tasks.add(() -> handle(message));
    } else {
      inTurn(() -> handle(message));
    }
  }

  /** Delivers the oldest of the {@link #heldWaitMessages}. */
  public void deliverWaitMessage() {
    inTurn(() -> handle(heldWaitMessages.remove()));
  }

  /** Returns a no-op stub whose boolean methods return true. */
  private static Object idle(Class<?> type) {
    if (!type.isInterface()) {
      return type == boolean.class ? true : null;
    }
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> idle(method.getReturnType()));
  }

  /** A replica's connection that reads nothing. */
  public static ClientSocket unread() {
    return (ClientSocket) idle(ClientSocket.class);
  }

  private Runnable schedule(long delayMs, ShardMessage message) {
    asked.add("timer " + delayMs);
    RigTimer due = new RigTimer(nowMs + delayMs, () -> handle(message));
    timers.add(due);
    return () -> timers.remove(due);
  }

  /** Sends PSYNC from a replica that never reads. */
  public void replicaSeen() {
    replication.requests().psync(++nextId, "127.0.0.1", unread(), "?", -1, nowMs);
  }

  private record RigTimer(long dueMs, Runnable task) {}

  /** Runs the timers that are due. */
  public void fireTimers() {
    if (timers.isEmpty()) {
      return;
    }
    List<RigTimer> due = timers.stream().filter(timer -> timer.dueMs <= nowMs).toList();
    timers.removeAll(due);
    due.forEach(timer -> inTurn(timer.task));
  }

  /** Returns the number of pending timers. */
  public int timers() {
    return timers.size();
  }

  /** Resumes the postponed commands. */
  public void resumeStalled() {
    clients.stalled().forEach(this::resumeInTurn);
  }

  /** Handles a message as the actor does, but does not defer it during a script. */
  public void on(ShardMessage message) {
    switch (message) {
      case ShardMessage.Connected connected -> clients.onConnected(connected.client());
      case ShardMessage.Input input -> run(input.client());
      case ShardMessage.Ended ended -> run(ended.client().ended());
      case ShardMessage.Disconnected gone -> run(clients.onDisconnected(gone.client()));
      case ShardMessage.Writable writable -> run(writable.client());
      default -> later(() -> handle(message));
    }
  }

  private void handle(ShardMessage message) {
    switch (message) {
      case SubsystemMessage addressed -> copy.messages().dispatch(addressed);
      case ShardMessage.BlockTimeout timeout -> blocking.onTimeout(timeout.deadlineMs());
      case ShardMessage.ResumeScript _ -> turn.resume();
      case ShardMessage.FlushPushes _ -> copy.pushes().flush();
      default -> throw new IllegalArgumentException("the rig does not handle " + message);
    }
  }

  private void run(ClientInputQueue client) {
    inTurn(() -> {
      core.run(client);
      clients.leaveIfDone(client);
    });
  }

  /** Runs a task and then the clients that it unblocked, in the same order as the actor. */
  public void inTurn(Runnable task) {
    running = true;
    task.run();

    confirm.afterMessageHook().run();
    if (transactions != null) {
      transactions.afterMessageHook().run();
    }
    running = false;
    if (!resumed.isEmpty()) {
      run(resumed.removeFirst());
    } else if (!tasks.isEmpty()) {
      inTurn(tasks.remove());
    }
  }

  private void resumeInTurn(ClientInputQueue waiting) {
    if (running) {
      resumed.add(waiting);
    } else {
      run(waiting);
    }
  }

  /** Connects a client from this host. */
  public Connection connect() {
    return connectFrom("127.0.0.1");
  }

  /** Connects a client from a host, which is in brackets if it is an IPv6 address. */
  public Connection connectFrom(String host) {
    return new Connection(++nextId, host);
  }

  /** The replication log from the offset on, line breaks shown as spaces. */
  public String logged(long fromOffset) {
    LogReader reader = log.read(fromOffset);
    StringBuilder text = new StringBuilder();
    for (int n = reader.readable(); n > 0; n = reader.readable()) {
      text.append(new String(reader.array(), reader.from(), n, StandardCharsets.ISO_8859_1));
      reader.advance(n);
    }
    return text.toString().replace("\r\n", " ").strip();
  }

  /** Runs the periodic work and the actor's after-message hooks. */
  public void tick() {
    core.tick();
    memoryPart.tick();
    confirm.tick();
    core.serveWoken();
    if (transactions != null) {
      inTurn(transactions::tick);
      exactlyOnce.tick();
    }
  }

  /** Tests see pushes at once, since their connections do not wait for a flush. */
  private void later(Runnable task) {
    if (transactions == null) {
      task.run();
    } else if (running) {
      tasks.add(task);
    } else {
      inTurn(task);
    }
  }

  public final class Connection implements ClientSocket {
    public final ClientInputQueue client;

    /** The simulated size of the client's output buffer. */
    public long untakenBytes;

    /** Whether the shard is notified of a close only later, as with a real socket. */
    public boolean closesLate;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private boolean closed;

    private Connection(long id, String host) {
      Session session = new Session(id, host + ":" + (5000 + id), "127.0.0.1:6379", nowMs, this);
      client = new ClientInputQueue(session, batch -> {});
      clients.onConnected(client);
    }

    /** Sends one inline command and returns the replies, with spaces for line breaks. */
    public String send(String line) {
      return sendRaw(line + "\r\n");
    }

    public String sendRaw(String bytes) {
      CommandBatch batch = new CommandBatch();
      byte[] input = bytes.getBytes(StandardCharsets.ISO_8859_1);
      batch.append(input, 0, input.length);
      try {
        new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
      } catch (ProtocolException e) {
        throw new IllegalArgumentException(e);
      }
      client.offer(batch);
      run(client);
      return take();
    }

    /** Sends complete commands. Read their replies with {@link #takeBytes}. */
    public void offer(byte[] commands) {
      CommandBatch batch = new CommandBatch();
      batch.append(commands, 0, commands.length);
      try {
        new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
      } catch (ProtocolException e) {
        throw new IllegalArgumentException(e);
      }
      client.offer(batch);
      run(client);
    }

    /** Whether all commands so far were executed. */
    public boolean isIdle() {
      return client.current() == null;
    }

    /** Like {@link #take}, but returns the raw bytes. */
    public byte[] takeBytes() {
      byte[] bytes = out.toByteArray();
      out.reset();
      return bytes;
    }

    /** Returns the output since the last call. */
    public String take() {
      String text = out.toString(StandardCharsets.ISO_8859_1);
      out.reset();
      return text.replace("\r\n", " ").strip();
    }

    public boolean isClosed() {
      return closed;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
      out.write(bytes, offset, length);
    }

    @Override
    public boolean isWritable() {
      return true;
    }

    @Override
    public long outputBytes() {
      return untakenBytes;
    }

    @Override
    public void abort() {
      close();
    }

    @Override
    public void close() {
      if (!closed && !closesLate) {
        closed = true;
        if (transactions == null || running) {
          clients.onDisconnected(client);
        } else {
          inTurn(() -> clients.onDisconnected(client));
        }
      }
    }
  }

  /** Advances on every read, so that a script's time slice ends in tests too. */
  private final class AutoAdvancingClock implements ShardClock {
    private long looks;
    private long passedMs;

    @Override
    public long wallMs() {
      passedMs += scriptCallMs;
      return nowMs + passedMs;
    }

    @Override
    public long monotonicNs() {
      return (nowMs + looks++) * 1_000_000;
    }
  }

  private final class RigClock implements ShardClock {
    private long passedNs;

    @Override
    public long wallMs() {
      return nowMs;
    }

    @Override
    public long monotonicNs() {
      passedNs += clockStepNs;
      return nowMs * 1_000_000 + passedNs;
    }
  }
}
