package io.vedette.cli.importer.source;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.runtime.state.ProtocolState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Stops the writes on the source for {@code --switch}, and undoes every change to the source unless
 * the cutover completes.
 *
 * <pre>
 * from              to         when
 * READY             PAUSED     CLIENT PAUSE is about to be sent
 * PAUSED            REJECTING  the target has caught up; min-replicas-to-write is about to be set
 * REJECTING         COMPLETE   every master rejects writes, and the pause has not timed out
 * all but COMPLETE  ABORTED    any failure, or a signal
 * </pre>
 *
 * <p>Sentinels may promote a replica at any time, and the pause itself can cause that. Their
 * replicas therefore get the settings that reject writes before the pause begins.
 *
 * <p>Each state is entered before its commands are sent, because a command may take effect although
 * its reply is lost. Any thread may call {@link #abort}.
 */
public final class Cutover {
  /** The longest time for which writers wait. The source ends the pause by itself. */
  static final int PAUSE_MS = 30_000;

  private static final int SHORT_LAG_MS = 2_000;

  /** Leaves half of the pause for the comparison. */
  private static final int MAX_LAG_MS = PAUSE_MS / 2;

  private static final int MAX_STALLED_MEASUREMENTS = 3;

  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";

  /** More replicas than a master can have. */
  private static final String UNREACHABLE_REPLICAS = "1000000";

  private enum State implements ProtocolState<State> {
    READY,
    PAUSED,
    REJECTING,
    COMPLETE,
    ABORTED;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case READY -> next == PAUSED || next == ABORTED;
        case PAUSED -> next == REJECTING || next == ABORTED;
        case REJECTING -> next == COMPLETE || next == ABORTED;
        case COMPLETE, ABORTED -> false;
      };
    }
  }

  /** A current or possible master of the source, with a connection that no other thread uses. */
  public record Master(Address address, CommandChannel channel) {}

  private final List<Master> masters;
  private final List<Master> replicas;
  private final LongSupplier clockMs;
  private final Consumer<String> log;

  /** The original values of the settings that the cutover changes. */
  private final Map<Master, Map<String, String>> originals = new LinkedHashMap<>();

  /** The roles before the cutover; empty unless sentinels can change them. */
  private final Map<Master, SourceReplicationInfo> roles = new LinkedHashMap<>();

  private State state = State.READY;
  private long pausedAtMs;

  /**
   * @param replicas the replicas that sentinels may promote
   */
  public Cutover(
      List<Master> masters, List<Master> replicas, LongSupplier clockMs, Consumer<String> log) {
    this.replicas = new ArrayList<>(replicas);
    this.masters = masters;
    this.clockMs = clockMs;
    this.log = log;
  }

  /** Checks that the source allows every command of a cutover, without pausing its writers. */
  public void checkPermissions() {
    try {
      for (Master master : masters) {
        readSettings(master)
            .forEach((name, value) -> require(master, "CONFIG", "SET", name, value));
        // The server checks permissions when it queues a command. If MULTI is refused, the pause
        // runs but ends at once.
        List<List<String>> probe =
            List.of(
                List.of("MULTI"),
                List.of("CLIENT", "PAUSE", "0", "WRITE"),
                List.of("CLIENT", "UNPAUSE"),
                List.of("DISCARD"));
        List<Reply> replies = master.channel.ask(0, probe);
        for (int i = 1; i < (replies.getFirst().is("OK") ? 4 : 3); i++) {
          check(master, probe.get(i), replies.get(i));
        }
      }
    } catch (ClusterException e) {
      throw new ClusterException(
          "--switch is not possible: "
              + e.getMessage().strip()
              + "; allow the command, or stop the writers and use --once",
          e);
    }
  }

  private static Map<String, String> readSettings(Master master) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String name : List.of(MIN_REPLICAS, MAX_LAG)) {
      Reply value = require(master, "CONFIG", "GET", name).fields().get(name);
      if (value == null) {
        throw new ClusterException("the source at " + master.address + " does not report " + name);
      }
      // A maximum lag of 0 turns min-replicas-to-write off; any other value can stay.
      if (name.equals(MIN_REPLICAS) || value.is("0")) {
        settings.put(name, value.text());
      }
    }
    return settings;
  }

  /**
   * Waits until the target's lag is short or no longer shrinks, so that writers wait little.
   *
   * @throws ClusterException if the remaining lag does not fit into the pause
   */
  public static void awaitShortLag(LongSupplier measureLagMs) {
    long lagMs = measureLagMs.getAsLong();
    long lowestMs = lagMs;
    for (int stalled = 0; lagMs > SHORT_LAG_MS && stalled < MAX_STALLED_MEASUREMENTS; ) {
      lagMs = measureLagMs.getAsLong();
      stalled = lagMs < lowestMs ? 0 : stalled + 1;
      lowestMs = Math.min(lowestMs, lagMs);
    }
    if (lagMs > MAX_LAG_MS) {
      throw new ClusterException(
          "the target is "
              + lagMs / 1000
              + " s behind the source and does not catch up, so writes were not paused; switch"
              + " when the load is lower");
    }
  }

  /**
   * Performs the cutover.
   *
   * @param catchUp runs while writes are paused, and returns whether the target matches the source
   * @param drain runs once the source rejects writes. It waits for those that the source accepted
   *     because another client ended the pause early
   * @return whether the source now rejects writes; if not, it is unchanged
   */
  public boolean run(BooleanSupplier catchUp, Runnable drain, Address target) {
    try {
      pause();
      if (!catchUp.getAsBoolean()) {
        return false;
      }
      rejectWrites();
      drain.run();
      complete(target);
      return true;
    } finally {
      abort();
    }
  }

  private synchronized void pause() {
    masters.forEach(master -> originals.put(master, readSettings(master)));
    if (!replicas.isEmpty()) {
      masters.forEach(master -> roles.put(master, readReplication(master)));
    }
    for (Master replica : List.copyOf(replicas)) {
      try {
        identify(replica);
        originals.put(replica, readSettings(replica));
      } catch (ClusterException e) {
        replicas.remove(replica);
        log.accept(
            "warning: the replica at "
                + replica.address
                + " will accept writes if it is promoted: "
                + e.getMessage());
      }
    }
    advanceTo(State.PAUSED);
    // Printed in advance, because the process cannot undo anything if it is killed.
    log.accept("pausing writes on the source. If the import is killed now, run " + undoCommands());
    for (Master replica : replicas) {
      configureRejection(replica);
      if (!isReplica(replica)) {
        throw new ClusterException(
            "the source has failed over to " + replica.address + "; run the import again");
      }
    }
    pausedAtMs = clockMs.getAsLong();
    masters.forEach(
        master -> require(master, "CLIENT", "PAUSE", Integer.toString(PAUSE_MS), "WRITE"));
  }

  /** Behind NAT, the address that a master lists for its replica can lead to another server. */
  private void identify(Master replica) {
    SourceReplicationInfo info = readReplication(replica);
    if (masters.stream().map(roles::get).noneMatch(info::isCopyOf)) {
      throw new ClusterException("the server at that address is not a copy of the source");
    }
    roles.put(replica, info);
  }

  /** Throws if the pause has timed out, so that the source may have accepted writes again. */
  public synchronized void checkPause() {
    if (state != State.READY && clockMs.getAsLong() - pausedAtMs >= PAUSE_MS) {
      throw new ClusterException(
          "the target did not catch up within the write pause of "
              + PAUSE_MS / 1000
              + " s; run the import again, or stop the writers and use --once");
    }
  }

  private synchronized void rejectWrites() {
    checkPause();
    advanceTo(State.REJECTING);
    for (Master master : masters) {
      configureRejection(master);
      if (isReplica(master)) {
        throw new ClusterException(
            "the source at "
                + master.address
                + " has become a replica; import from its new master");
      }
    }
  }

  private void configureRejection(Master server) {
    for (String name : originals.get(server).keySet()) {
      require(server, "CONFIG", "SET", name, name.equals(MAX_LAG) ? "10" : UNREACHABLE_REPLICAS);
    }
  }

  private static boolean isReplica(Master server) {
    return readReplication(server).isReplica();
  }

  private static SourceReplicationInfo readReplication(Master server) {
    return SourceReplicationInfo.parse(require(server, "INFO", "replication").text());
  }

  private synchronized void complete(Address target) {
    checkPause();
    advanceTo(State.COMPLETE);
    masters.forEach(this::unpause);
    log.accept(
        String.format(
            Locale.ROOT,
            "cutover complete: writes were paused for %.1f s, and the source now rejects them"
                + " (-NOREPLICAS). Point clients to %s. To undo, run %s",
            (clockMs.getAsLong() - pausedAtMs) / 1000.0,
            target,
            undoCommands()));
  }

  /** Undoes all changes to the source, unless the cutover is complete. */
  public synchronized void abort() {
    State reached = state;
    if (reached == State.COMPLETE || reached == State.ABORTED) {
      return;
    }
    transitionTo(State.ABORTED);
    if (reached == State.READY) {
      return;
    }
    boolean isRestored = true;
    for (Master master : masters) {
      if (reached == State.REJECTING) {
        isRestored &= restore(master);
      }
      unpause(master);
    }
    for (Master replica : replicas) {
      isRestored &= restore(replica);
    }
    log.accept(
        isRestored
            ? "cutover aborted; the source accepts writes"
            : "cutover aborted, but the source may still reject writes; run " + undoCommands());
  }

  private boolean restore(Master master) {
    try {
      originals.get(master).forEach((name, value) -> require(master, "CONFIG", "SET", name, value));
      if (roles.containsKey(master) && !readReplication(master).hasSameRoleAs(roles.get(master))) {
        rewriteConfig(master);
      }
      return true;
    } catch (ClusterException e) {
      log.accept("warning: " + e.getMessage());
      return false;
    }
  }

  /** A sentinel that changes a server's role also saves the settings that reject writes. */
  private static void rewriteConfig(Master server) {
    List<String> command = List.of("CONFIG", "REWRITE");
    Reply reply = server.channel.ask(0, List.of(command)).getFirst();
    if (!(reply instanceof Reply.Failure(String message)
        && message.contains("without a config file"))) {
      check(server, command, reply);
    }
  }

  private void unpause(Master master) {
    try {
      require(master, "CLIENT", "UNPAUSE");
    } catch (ClusterException e) {
      log.accept("warning: writers wait until the pause times out: " + e.getMessage());
    }
  }

  private void advanceTo(State next) {
    if (state == State.ABORTED) {
      throw new ClusterException("the cutover was interrupted");
    }
    transitionTo(next);
  }

  private String undoCommands() {
    StringJoiner commands = new StringJoiner(", and ");
    for (Master master : originals.keySet()) {
      originals
          .get(master)
          .forEach((name, value) ->
              commands.add(
                  "CONFIG SET " + name + " " + beforeImports(value) + " on " + master.address));
    }
    if (!roles.isEmpty()) {
      commands.add("then CONFIG REWRITE on each server if the sentinels have failed over");
    }
    return commands.toString();
  }

  /** An earlier import may have switched the source already, and its original value is unknown. */
  private static String beforeImports(String value) {
    return value.equals(UNREACHABLE_REPLICAS) ? "0" : value;
  }

  private static Reply require(Master master, String... command) {
    return check(
        master, List.of(command), master.channel.ask(0, List.of(List.of(command))).getFirst());
  }

  private static Reply check(Master master, List<String> command, Reply reply) {
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException(
          "the source at "
              + master.address
              + " rejected "
              + String.join(" ", command)
              + ": "
              + message);
    }
    return reply;
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
