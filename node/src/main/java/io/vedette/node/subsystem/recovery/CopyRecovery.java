package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.aof.AofDirectives;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.keyspace.CopyKeyspace;
import io.vedette.node.subsystem.pubsub.PubSubCommands;
import io.vedette.node.subsystem.snapshot.SnapshotDirectives;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandTable;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.command.Commands;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.Types;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Builds the {@link LoadRequest} for a shard copy's data files from its configuration. */
public final class CopyRecovery {
  private CopyRecovery() {}

  /**
   * Returns what to load at startup; empty if there is nothing to load.
   *
   * @param dir the copy's data directory
   * @param isMember whether sentinels will decide the copy's role
   */
  public static Optional<LoadRequest> files(Path dir, ConfigSet config, boolean isMember) {
    Path rdb = dir.resolve(config.get(SnapshotDirectives.DBFILENAME));
    boolean appendOnly = config.get(AofDirectives.APPENDONLY);
    DataFiles files =
        isMember
            ? DataFiles.ofMember(rdb, aofLocation(dir, config), appendOnly)
            : new DataFiles(rdb, aof(dir, config), false);
    return files.exist() ? Optional.of(request(files, config)) : Optional.empty();
  }

  /** Where the copy's append-only file is; empty if it has none. */
  public static Optional<AofLocation> aof(Path dir, ConfigSet config) {
    return config.get(AofDirectives.APPENDONLY)
        ? Optional.of(aofLocation(dir, config))
        : Optional.empty();
  }

  private static AofLocation aofLocation(Path dir, ConfigSet config) {
    return new AofLocation(
        dir.resolve(config.get(AofDirectives.APPENDDIRNAME)),
        config.get(AofDirectives.APPENDFILENAME),
        config.get(AofDirectives.AOF_LOAD_TRUNCATED));
  }

  /** Returns a request to load these files into a new keyspace. */
  public static LoadRequest request(DataFiles files, ConfigSet config) {
    return new LoadRequest(
        files,
        () -> CopyKeyspace.empty(config),
        keyspace -> executor(keyspace, ShardClock.SYSTEM),
        ShardClock.SYSTEM::wallMs,
        () -> config.get(RecoverySubsystem.KEY_LOAD_DELAY));
  }

  /** Creates a replayer with its own handlers, because the copy's belong to the shard's thread. */
  public static AofReplayer executor(Keyspace keyspace, ShardClock clock) {
    Commands commands = new Commands(CommandTable.standard());
    Types.register(commands);
    commands.registerLazily(CommandCategory.KEYSPACE, KeyCommands::register);
    LibraryCommands.register(commands);
    ServerContext noClientsContext = new NoClients();
    // The file holds the replication stream, which includes published messages.
    PubSubCommands.registerWithoutSubscribers(commands);
    return new ReplicationStreamExecutor(keyspace, commands, noClientsContext, clock);
  }

  private record NoClients() implements ServerContext {
    @Override
    public void block(Session session) {
      throw new IllegalStateException("cannot block a client while replaying a file");
    }

    @Override
    public void unblock(Session session, byte[] reply) {
      throw new IllegalStateException("cannot unblock a client while replaying a file");
    }

    @Override
    public Collection<Session> sessions() {
      return List.of();
    }

    @Override
    public void close(Session session) {
      // There is no connection.
    }

    @Override
    public void push(Session session, byte[] bytes, int offset, int length) {
      throw new IllegalStateException("there are no subscribers while replaying a file");
    }

    @Override
    public void onCrossProtocolAttack(Session session) {
      // Replayed commands have no client.
    }
  }
}
