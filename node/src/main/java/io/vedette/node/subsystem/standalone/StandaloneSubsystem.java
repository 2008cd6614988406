package io.vedette.node.subsystem.standalone;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.aof.AofDirectives;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.transport.tls.TlsDirectives;
import java.nio.file.Path;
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
  private final RdbSaver saves;
  private boolean hasRole;

  public StandaloneSubsystem(ShardCopyContext copy, Replication replication, RdbSaver saves) {
    this.copy = copy;
    this.config = copy.settings().config();
    this.replication = replication;
    this.saves = saves;
    copy.commands().rename(config.get(ServerDirectives.RENAME_COMMAND));
    copy.settings()
        .subscribe(
            ServerDirectives.DIR, path -> saves.settings().directory = new OwnedDirectory(path));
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
    protectIgnoredSnapshot(data);
    config
        .get(ServerDirectives.REPLICAOF)
        .ifPresentOrElse(
            master -> replication.follow(master, 0, copy.clock().monotonicMs()),
            replication::resumeAsMaster);
    hasRole = true;
  }

  /** A package's first start creates an empty AOF, before the operator can copy a snapshot in. */
  private void protectIgnoredSnapshot(Optional<RecoveredState> data) {
    Path snapshot = saves.settings().path();
    if (config.get(AofDirectives.APPENDONLY)
        && data.map(loaded -> loaded.entries() == 0).orElse(true)
        && copy.keyspace().libraries().size() == 0
        && IgnoredSnapshot.hasData(snapshot, config)) {
      IgnoredSnapshot.keep(snapshot);
      saves.spareFileWhile(() -> copy.stats().changes() == 0 && copy.keyspace().size() == 0);
    }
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
