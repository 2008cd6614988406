package io.vedette.node.subsystem.debug;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.recovery.CopyRecovery;
import io.vedette.node.subsystem.recovery.DataFiles;
import io.vedette.node.subsystem.recovery.LoadRequest;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.keyspace.LoadMergePolicy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DEBUG RELOAD and DEBUG LOADAOF of one copy. */
final class CopyReloads implements DebugCommands.Reloads {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final CopyDescriptor place;
  private final RdbSaver saves;
  private final Durability disk;
  private final SnapshotMemory memory;
  private final Reload reload;
  private final WriteStream stream;
  private final ConfigSet config;

  CopyReloads(
      ShardCopyContext copy,
      Reload reload,
      CopyDescriptor place,
      WriteStream stream,
      RdbSaver saves,
      Durability disk,
      SnapshotMemory memory) {
    this.copy = copy;
    this.place = place;
    this.saves = saves;
    this.disk = disk;
    this.memory = memory;
    this.reload = reload;
    this.stream = stream;
    this.config = copy.settings().config();
  }

  @Override
  public Refusal refusal(boolean appendOnly) {
    if (stream.isReplica()) {
      return Refusal.of(ErrorCode.ERR, "cannot reload a replica; run the command on its master");
    }
    if (appendOnly && !disk.isEnabled()) {
      return Refusal.of(
          ErrorCode.ERR, "there is no append only file to load because appendonly is no");
    }
    if (!memory.reserve(0).fitsBeside(copy.keyspace().memoryBytes())) {
      return Refusal.of(
          ErrorCode.ERR,
          "not enough memory to load the files beside the current data; restart instead");
    }
    return null;
  }

  private Reload.Copy into(LoadMergePolicy how) {
    return new Reload.Copy(
        stream::offset,
        copy.clock()::wallMs,
        loaded -> how.apply(copy.keyspace(), loaded),
        text -> LOG.info("{}", text));
  }

  @Override
  public void snapshot(boolean save, LoadMergePolicy how, Consumer<Optional<String>> done) {
    reload.fromSnapshot(save, into(how), () -> request(DataFiles.snapshot(rdb())), done);
  }

  @Override
  public void appendOnly(Consumer<Optional<String>> done) {
    // The AOF directory stays the one that was in use at startup.
    Optional<AofLocation> files =
        CopyRecovery.aof(place.directory(), config).map(AofLocation::inUse);
    reload.fromAppendOnly(
        into(LoadMergePolicy.INSTEAD), () -> request(new DataFiles(rdb(), files, false)), done);
  }

  private Path rdb() {
    return saves.settings().path();
  }

  private LoadRequest request(DataFiles files) {
    return CopyRecovery.request(files, config);
  }
}
