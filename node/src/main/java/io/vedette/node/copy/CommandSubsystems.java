package io.vedette.node.copy;

import io.vedette.auth.login.AccessGuard;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.engine.dispatch.ShardCore;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.diagnostics.CommandRecorder;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.script.ScriptSubsystem;
import io.vedette.node.subsystem.server.ServerSubsystem;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.runtime.RedisVersion;
import java.util.Optional;

/** The subsystems that admit and execute commands and scripts. */
final class CommandSubsystems {
  final CutHolds cutHolds = new CutHolds();
  final SlotGuard slotGuard;
  final ServingState state;
  final KeyIsolation isolation;
  final CommandPipeline pipeline;
  final ScriptSubsystem script;
  final ServerSubsystem server;
  final ScriptScheduler scheduler;
  final ShardCore core;

  /** Empty outside a cluster. */
  final Optional<ClusterCommandSubsystems> cluster;

  CommandSubsystems(DataSubsystems data, RoleSubsystems role) {
    ShardCopyContext copy = data.copy;
    CopyEnvironment environment = data.environment;
    Replication stream = data.stream;
    CommandRecorder recorder = data.diagnostics.recorder();
    MaxMemoryEnforcer memory = data.memory.limit();
    AccessGuard acl = data.access.guard();
    RedisVersion version =
        environment.membership().map(CopyMembership::defaultVersion).orElse(RedisVersion.CURRENT);

    slotGuard = role.cluster().map(ClusterRole::slotGuard).orElse(SlotGuard.NONE);
    state =
        new ServingState(
            copy,
            stream,
            role.cluster().map(it -> it.control.control()).orElse(null),
            slotGuard,
            data.confirm,
            data.recovery.loading(),
            data.aof.appendOnly(),
            data.snapshot.snapshots(),
            data.snapshot.saver(),
            data.debug.reload(),
            data.shutdown.shutdown(),
            memory,
            cutHolds);
    copy.bindState(state);
    isolation = new KeyIsolation(copy, stream, data.pubSub.pubSub());
    pipeline =
        new CommandPipeline(
            copy, stream, acl, slotGuard, recorder, data.confirm, isolation.hooks());
    script = new ScriptSubsystem(copy, stream, acl, pipeline.invoker(), isolation, copy.clock());
    server =
        new ServerSubsystem(
            copy,
            environment.process(),
            stream,
            slotGuard,
            environment.configFile(),
            data.shutdown,
            version);
    scheduler = new ScriptScheduler(script.scripts(), pipeline.invoker(), copy.clock(), copy);
    core = new ShardCore(copy, pipeline, stream, recorder, data.clients.pause(), memory, scheduler);
    data.connect(scheduler);
    cluster = role.cluster().map(it -> new ClusterCommandSubsystems(data, it, this));
  }
}
