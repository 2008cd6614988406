package io.vedette.node.copy;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.ShardMessageHandler;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.snapshot.FileSnapshots;

/**
 * The composition root of a shard copy: creates its groups of subsystems in dependency order. Runs
 * on the shard's thread.
 *
 * <p>{@link HookOrder} sets the order of the hooks. The order of creation matters too, because
 * constructors register listeners that later run in the same order. A subsystem that needs a later
 * one gets it through a {@code connect} method or a supplier; neither may be used during
 * construction.
 */
public final class CopyAssembly {
  private final DataSubsystems data;
  private final RoleSubsystems role;
  private final CommandSubsystems path;

  /** Creates and connects all subsystems. The copy does nothing until {@link #start}. */
  public CopyAssembly(ShardCopyContext copy, CopyEnvironment environment, CopyAdapters adapters) {
    data = new DataSubsystems(copy, environment, adapters, this::path);
    role =
        environment
            .membership()
            .<RoleSubsystems>map(it -> new ClusterRole(data, it, this::path))
            .orElseGet(() -> new RoleSubsystems.Standalone(data));
    path = new CommandSubsystems(data, role);
    copy.install(HookOrder.of(data, role, path));
  }

  private CommandSubsystems path() {
    return path;
  }

  /** Starts to load the copy's data files and returns the handler of its messages. */
  public ShardMessageHandler start() {
    return new ShardMessageHandler(
        data.copy,
        path.core,
        path.pipeline.blocking(),
        path.scheduler,
        data.stream,
        data.environment.host(),
        data.recovery);
  }

  // ---- accessors for simulations, which replace the network and disk adapters

  public Replication replication() {
    return data.stream;
  }

  public FileSnapshots snapshots() {
    return data.snapshot.snapshots();
  }

  public AppendOnlyFile appendOnly() {
    return data.aof.appendOnly();
  }

  public LoadingState loading() {
    return data.recovery.loading();
  }

  /** Throws outside a cluster. */
  public ControlSubsystem control() {
    return role.cluster().orElseThrow().control;
  }
}
