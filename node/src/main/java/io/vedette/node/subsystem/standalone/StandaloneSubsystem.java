package io.vedette.node.subsystem.standalone;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.transport.tls.TlsDirectives;
import java.util.List;
import java.util.Optional;

/**
 * Applies the settings of a standalone server: {@code replicaof}, {@code dir}, {@code
 * rename-command} and the announced port. In a cluster, the sentinels assign the role instead.
 */
public final class StandaloneSubsystem implements Subsystem {
  private final ShardCopyContext copy;
  private final ConfigSet config;
  private final Replication replication;
  private boolean hasRole;

  public StandaloneSubsystem(ShardCopyContext copy, Replication replication, RdbSaver saves) {
    this.copy = copy;
    this.config = copy.settings().config();
    this.replication = replication;
    copy.commands().rename(config.get(ServerDirectives.RENAME_COMMAND));
    copy.settings().subscribe(ServerDirectives.DIR, path -> saves.settings().directory = path);
    for (Directive<?> said :
        List.of(ServerDirectives.PORT, TlsDirectives.PORT, TlsDirectives.REPLICATION)) {
      copy.settings()
          .subscribe(
              said,
              _ -> replication.settings().listeningPort = ServerDirectives.announcedPort(config));
    }
  }

  /** Takes the initial role from {@code replicaof}. */
  @Override
  public void onStart(Optional<RecoveredState> data) {
    config
        .get(ServerDirectives.REPLICAOF)
        .ifPresentOrElse(
            master -> replication.follow(master, 0, copy.clock().monotonicMs()),
            replication::resumeAsMaster);
    hasRole = true;
  }

  /** A server has only one copy, so skipping its ticks would save next to nothing. */
  @Override
  public long idleUntilMs() {
    return TickPacer.BUSY;
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    if (hasRole) {
      config.put(ServerDirectives.REPLICAOF, master);
    }
  }
}
