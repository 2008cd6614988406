package io.vedette.node.engine;

import io.vedette.node.figures.CopyStats;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.login.Authenticator;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Server;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One copy of a shard: what all its {@linkplain Part parts} share, and their way to each other. A
 * part is asked for by its type, or by what it offers to others. Confined to the shard's thread.
 */
public final class Copy {
  private final CopySettings settings;
  private final ShardClock clock;
  private final RandomGenerator random;
  private final ShardPorts ports;
  private final Keyspace keyspace;
  private final Commands commands = new Commands(CommandTable.standard());
  private final CopyStats stats = new CopyStats(commands.table());
  private final KeyspaceEvents events = KeyspaceEvents.untold();
  private final ClientPolicy policy = new ClientPolicy();
  private final Clients clients;
  private final Pushes pushes;
  private final Server server;
  private final HeldReplies held;
  private final List<Part> parts = new ArrayList<>();
  private final Map<Class<?>, Object> offers = new HashMap<>();

  /**
   * A copy without parts.
   *
   * @param random for what others must not foresee
   * @param ports to whoever runs the copy
   * @param keyspace that it serves
   * @param authenticator knows who may connect
   */
  public Copy(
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
    this.clients = new Clients(policy, authenticator, stats);
    this.held = new HeldReplies(() -> state().mayAcknowledge(), ports.resume());
    this.pushes = new Pushes(clients, held, ports.shard(), clock);
    AttackAlarm alarm = new AttackAlarm();
    this.server =
        new LocalServer(
            clients, ports.resume(), pushes, session -> alarm.raise(session, System.nanoTime()));
    offer(Authenticator.class, authenticator).offer(ShardClock.class, clock);
  }

  // ---- parts

  /** Adds parts, each of which finds those before it. */
  public Copy join(List<Subsystem> subsystems) {
    for (Subsystem subsystem : subsystems) {
      Part part = subsystem.join().apply(this);
      parts.add(part);
      offers.put(part.getClass(), part);
    }
    return this;
  }

  /** In the order in which they joined. */
  public List<Part> parts() {
    return parts;
  }

  /** Has others find something by its type. */
  public <T> Copy offer(Class<T> type, T what) {
    offers.put(type, what);
    return this;
  }

  /**
   * What is of this type.
   *
   * @throws IllegalStateException if nobody offers it: its part is not in the list, or stands
   *     behind the one that asks
   */
  public <T> T the(Class<T> type) {
    return find(type)
        .orElseThrow(() -> new IllegalStateException("no subsystem provides " + type.getName()));
  }

  /** The same where there may be none. */
  public <T> Optional<T> find(Class<T> type) {
    return Optional.ofNullable(type.cast(offers.get(type)));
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

  /** Where each part adds its own. */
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
  public Pushes pushes() {
    return pushes;
  }

  /** The copy as commands see it. */
  public Server server() {
    return server;
  }

  /** Replies that wait until what they tell of is safe. */
  public HeldReplies held() {
    return held;
  }

  /** The copy's own disk, as far as it keeps the stream of writes. */
  public Durability disk() {
    return find(Durability.class).orElse(Durability.NONE);
  }

  /** What the copy may do at present; there when all parts have joined. */
  public CopyState state() {
    return the(CopyState.class);
  }
}
