package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The cluster under a chaos drill: its state, the faults that it allows, and how to inject them.
 *
 * @param local present if {@code vedette up} started the cluster on this machine
 */
public record ChaosTarget(Supplier<ClusterInventory> roster, Optional<LocalCluster> local) {
  private static final int TIMEOUT_MS = 5_000;
  private static final int POLL_MS = 150;
  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String TOO_MANY_REPLICAS = "1000";

  /**
   * The cluster properties that determine the possible faults.
   *
   * @param isDurable whether the drill's writes are confirmed on disk
   * @param allowsDrills whether the nodes have {@code enable-drills yes}
   * @param hasZones whether the cluster has zones and tolerates the loss of each
   */
  public record Abilities(
      boolean isLocal,
      boolean hasReplicas,
      boolean isDurable,
      boolean allowsDrills,
      boolean hasZones) {
    /** Why the fault is impossible or would lose data by design; empty if it can be injected. */
    public Optional<String> obstacle(ChaosFault fault) {
      Optional<String> remote =
          unless(isLocal, "needs a cluster that 'vedette up' started on this machine");
      return switch (fault) {
        case KILL_NODE ->
            remote.or(() ->
                unless(hasReplicas || isDurable, "needs replicas or --confirm majority-disk"));
        case KILL_ALL_NODES ->
            remote.or(() -> unless(isDurable, "needs appendonly yes and --confirm majority-disk"));
        case LOSE_ZONE ->
            remote.or(() -> unless(hasZones, "needs three zones ('vedette up --zones 3')"));
        case PAUSE_PROXY, KILL_PROXY, PAUSE_SENTINELS -> remote;
        case PAUSE_NODE -> unless(isLocal || allowsDrills, "needs enable-drills yes on the nodes");
        case HANDOVER -> unless(hasReplicas, "needs replicas");
        case REFUSE_WRITES, PAUSE_WRITES, RESHARD -> Optional.empty();
      };
    }

    private static Optional<String> unless(boolean isPossible, String reason) {
      return isPossible ? Optional.empty() : Optional.of(reason);
    }
  }

  /** Waits until the cluster is ready, and returns that view of it. Throws after the timeout. */
  public ClusterView awaitReady(Duration timeout) {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (true) {
      String problem;
      try {
        ClusterView view = ClusterView.look(roster.get());
        if (view.missing().isEmpty()) {
          return view;
        }
        problem = String.join("; ", view.missing());
      } catch (ClusterException e) {
        problem = e.getMessage();
      }
      if (System.nanoTime() - deadlineNanos > 0) {
        throw new ClusterException(
            "the cluster is not ready after " + timeout.toSeconds() + " s: " + problem);
      }
      PollSleep.ms(POLL_MS);
    }
  }

  /** The value of a directive at a shard copy; empty if the copy does not know it. */
  public static String setting(Address copy, ClientAccess access, String directive) {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, access)) {
      Reply value = client.require("CONFIG", "GET", directive).fields().get(directive);
      return value == null ? "" : value.text();
    } catch (IOException e) {
      throw new ClusterException(
          "cannot read " + directive + " at " + copy + ": " + e.getMessage(), e);
    }
  }

  /** Prepares a fault without injecting it. */
  FaultInjector prepare(FaultSchedule.Injection injection, int holdMs, ClusterView view) {
    ClusterInventory members = view.inventory();
    ShardView shard = view.shards().get(injection.shard() % view.shards().size());
    Address master = shard.master().address();
    return switch (injection.kind()) {
      case KILL_NODE -> signal(List.of(local.orElseThrow().nodeAt(master)), true);
      case PAUSE_NODE ->
          local.isPresent()
              ? signal(List.of(local.orElseThrow().nodeAt(master)), false)
              : new FaultRequest(MasterFault.PAUSE_MASTER, master, members.access(), holdMs);
      case KILL_ALL_NODES -> signal(processes(ProcessRole.NODE), true);
      case LOSE_ZONE -> ZoneFault.of(local.orElseThrow(), view, master);
      case KILL_PROXY -> signal(processes(ProcessRole.PROXY), true);
      case PAUSE_PROXY -> signal(processes(ProcessRole.PROXY), false);
      case PAUSE_SENTINELS -> signal(processes(ProcessRole.SENTINEL), false);
      case HANDOVER -> new HandoverFault(members, shard.name());
      case RESHARD -> new ReshardFault(members);
      case REFUSE_WRITES ->
          new CommandFault(
              view.nodes().get(master),
              master,
              members.access(),
              List.of("CONFIG", "SET", MIN_REPLICAS, TOO_MANY_REPLICAS),
              List.of(
                  "CONFIG", "SET", MIN_REPLICAS, setting(master, members.access(), MIN_REPLICAS)));
      case PAUSE_WRITES ->
          new CommandFault(
              shard.name(),
              master,
              members.access(),
              List.of("CLIENT", "PAUSE", Integer.toString(holdMs), "WRITE"),
              List.of("CLIENT", "UNPAUSE"));
    };
  }

  private FaultInjector signal(List<Running> processes, boolean kills) {
    return new ProcessFault(local.orElseThrow(), processes, kills);
  }

  private List<Running> processes(ProcessRole role) {
    return local.orElseThrow().require().members(role);
  }
}
