package io.vedette.node.engine;

import io.vedette.auth.login.Authenticator;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.admission.CrossProtocolWarning;
import io.vedette.node.engine.client.ClientPolicy;
import io.vedette.node.engine.client.ClientStateMemory;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.node.engine.reply.ReplyDelays;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.MessageRouter;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandTable;
import io.vedette.store.command.Commands;
import io.vedette.store.command.ServerContext;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Keyspace;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Holds the state that all {@linkplain Subsystem subsystems} of one shard copy share: keyspace,
 * commands, clients, clock and configuration. It is not a service locator: a class receives the
 * subsystems that it needs as constructor arguments. Confined to the shard's thread.
 */
public final class ShardCopyContext {
  private final CopySettings settings;
  private final ShardClock clock;
  private final TickPacer ticks;
  private final RandomGenerator random;
  private final ShardRuntime ports;
  private final Keyspace keyspace;
  private final Commands commands = new Commands(CommandTable.standard());
  private final CopyStats stats = new CopyStats(commands.table());
  private final KeyspaceEvents events = KeyspaceEvents.disabled();
  private final ClientPolicy policy = new ClientPolicy();
  private final MessageRouter messages = new MessageRouter();
  private final ClientStateMemory clientState = new ClientStateMemory();
  private final BackgroundScheduler background;
  private final ActiveExpiry activeExpiry;
  private final Clients clients;
  private final PushMessages pushes;
  private final ServerContext server;
  private final HeldReplies held;
  private final Authenticator authenticator;
  private List<Subsystem> subsystems = List.of();
  private CopyState state;

  /**
   * Creates a context without subsystems.
   *
   * @param random the source of values that must be unpredictable
   * @param ports the interfaces to the runtime that hosts the copy
   * @param keyspace the data that the copy serves
   * @param authenticator checks the credentials of clients
   */
  public ShardCopyContext(
      CopySettings settings,
      ShardClock clock,
      RandomGenerator random,
      ShardRuntime ports,
      Keyspace keyspace,
      Authenticator authenticator) {
    this.ticks = new TickPacer(clock);
    this.settings = settings.afterEachChange(ticks::wake);
    this.clock = clock;
    this.random = random;
    this.ports = ports;
    this.keyspace = keyspace;
    this.authenticator = authenticator;
    this.background = new BackgroundScheduler(clock, ports.timer(), messages);
    this.activeExpiry = new ActiveExpiry(keyspace);
    this.clients = new Clients(policy, authenticator, stats);
    this.held =
        new HeldReplies(
            () -> state().mayAcknowledge(),
            ports.resume(),
            new ReplyDelays(keyspace::nowMs, clock::wallMs));
    this.pushes = new PushMessages(clients, held, ports.inbox(), clock);
    CrossProtocolWarning crossProtocolWarning = new CrossProtocolWarning();
    this.server =
        new LocalServer(
            clients,
            ports.resume(),
            pushes,
            session -> crossProtocolWarning.raise(session, System.nanoTime()));
  }

  // ---- subsystems

  /** Sets the subsystems, in the order in which their hooks run. Called once. */
  public void install(List<Subsystem> all) {
    subsystems = List.copyOf(all);
  }

  /** Returns the subsystems, in the order in which their hooks run. */
  public List<Subsystem> subsystems() {
    return subsystems;
  }

  /**
   * Sets the copy's state. Called once. It is not a constructor argument because it is computed
   * from subsystems that in turn consult it.
   */
  public void bindState(CopyState state) {
    this.state = state;
  }

  // ---- shared state

  /** Returns the settings that can change at run time. */
  public CopySettings settings() {
    return settings;
  }

  public ShardClock clock() {
    return clock;
  }

  public TickPacer ticks() {
    return ticks;
  }

  /** Returns the source of values that must be unpredictable. */
  public RandomGenerator random() {
    return random;
  }

  /** Returns the interfaces to the runtime that hosts the copy. */
  public ShardRuntime ports() {
    return ports;
  }

  public Keyspace keyspace() {
    return keyspace;
  }

  /** Returns the command registry, in which each subsystem registers its own commands. */
  public Commands commands() {
    return commands;
  }

  /** Returns the router in which each subsystem registers the handler of its messages. */
  public MessageRouter messages() {
    return messages;
  }

  public BackgroundScheduler background() {
    return background;
  }

  public ActiveExpiry activeExpiry() {
    return activeExpiry;
  }

  public CopyStats stats() {
    return stats;
  }

  /** Returns the publisher of keyspace notifications. */
  public KeyspaceEvents events() {
    return events;
  }

  /** Returns the configurable rules for clients. */
  public ClientPolicy policy() {
    return policy;
  }

  /** Returns the connected clients. */
  public Clients clients() {
    return clients;
  }

  /** Returns the registry of the structures that clients can make grow. */
  public ClientStateMemory clientState() {
    return clientState;
  }

  /** Returns the sender of push messages, which clients receive without a request. */
  public PushMessages pushes() {
    return pushes;
  }

  /** Returns the view of the copy that command handlers use. */
  public ServerContext server() {
    return server;
  }

  /** Returns the replies that are held until their writes are durable or confirmed. */
  public HeldReplies held() {
    return held;
  }

  public Authenticator authenticator() {
    return authenticator;
  }

  /** Returns what the copy may do at present; null until {@link #bindState} is called. */
  public CopyState state() {
    return state;
  }
}
