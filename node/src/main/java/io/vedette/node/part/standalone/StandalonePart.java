package io.vedette.node.part.standalone;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.Recovered;
import io.vedette.node.part.replication.Replication;
import io.vedette.node.part.snapshot.Saves;
import io.vedette.protocol.config.ConfigSet;
import io.vedette.protocol.config.Directive;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.transport.tls.TlsDirectives;
import java.util.List;
import java.util.Optional;

/** What a server decides by its own configuration, and a cluster's sentinels for its copies. */
public final class StandalonePart implements Part {
  private final Copy copy;
  private final ConfigSet config;
  private final Replication replication;
  private boolean hasRole;

  public StandalonePart(Copy copy, Replication replication, Saves saves) {
    this.copy = copy;
    this.config = copy.settings().config();
    this.replication = replication;
    copy.commands().rename(config.get(ServerDirectives.RENAME_COMMAND));
    copy.settings().follow(ServerDirectives.DIR, path -> saves.settings().folder = path);
    for (Directive<?> said :
        List.of(ServerDirectives.PORT, TlsDirectives.PORT, TlsDirectives.REPLICATION)) {
      copy.settings()
          .follow(
              said,
              _ -> replication.settings().listeningPort = ServerDirectives.announcedPort(config));
    }
  }

  /** {@code replicaof}, from the start on; it shows and keeps what REPLICAOF says later. */
  @Override
  public void begins(Optional<Recovered> data) {
    config
        .get(ServerDirectives.REPLICAOF)
        .ifPresentOrElse(
            master -> replication.follow(master, 0, copy.clock().monotonicMs()),
            replication::beMasterAgain);
    hasRole = true;
  }

  @Override
  public void follows(Optional<Endpoint> master) {
    if (hasRole) {
      config.put(ServerDirectives.REPLICAOF, master);
    }
  }
}
