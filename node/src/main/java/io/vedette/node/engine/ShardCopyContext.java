package io.vedette.node.engine;

import io.vedette.auth.login.Authenticator;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandTable;
import io.vedette.store.command.Commands;
import io.vedette.store.command.ServerContext;
import io.vedette.store.event.KeyspaceEvents;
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
  private final RandomGenerator random;
  private final ShardPorts ports;
  private final Keyspace keyspace;
  private final Commands commands = new Commands(CommandTable.standard());
  private final CopyStats stats = new CopyStats(commands.table());
  private final KeyspaceEvents events = KeyspaceEvents.disabled();
  private final ClientPolicy policy = new ClientPolicy();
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
   * @param random for what others must not foresee
   * @param ports to whoever runs the copy
   * @param keyspace that it serves
   * @param authenticator knows who may connect
   */
  public ShardCopyContext(
      CopySettings settings,
      ShardClock clock,
      RandomGenerator random,
      ShardPorts ports,
      Keyspace keyspace,
      Authenticator authenticator) {
    this.settings = settings;
    this.clock = clock;
    this.random = random;
    this.ports = ports;
    this.keyspace = keyspace;
    this.authenticator = authenticator;
    this.clients = new Clients(policy, authenticator, stats);
    this.held = new HeldReplies(() -> state().mayAcknowledge(), ports.resume());
    this.pushes = new PushMessages(clients, held, ports.shard(), clock);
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

  // ---- what all share

  /** The configuration, as far as it may change. */
  public CopySettings settings() {
    return settings;
  }

  public ShardClock clock() {
    return clock;
  }

  /** For what others must not foresee. */
  public RandomGenerator random() {
    return random;
  }

  /** The way to whoever runs the copy. */
  public ShardPorts ports() {
    return ports;
  }

  public Keyspace keyspace() {
    return keyspace;
  }

  /** The commands; each subsystem registers its own. */
  public Commands commands() {
    return commands;
  }

  /** What the copy has done. */
  public CopyStats stats() {
    return stats;
  }

  /** Events of keys, for who wants to hear of them. */
  public KeyspaceEvents events() {
    return events;
  }

  /** What an operator may set about clients. */
  public ClientPolicy policy() {
    return policy;
  }

  /** Who is connected. */
  public Clients clients() {
    return clients;
  }

  /** What clients are sent without having asked. */
  public PushMessages pushes() {
    return pushes;
  }

  /** The copy as commands see it. */
  public ServerContext server() {
    return server;
  }

  /** Replies that wait until what they tell of is safe. */
  public HeldReplies held() {
    return held;
  }

  /** Checks the credentials of clients. */
  public Authenticator authenticator() {
    return authenticator;
  }

  /** Returns what the copy may do at present; null until {@link #bindState} is called. */
  public CopyState state() {
    return state;
  }
}
