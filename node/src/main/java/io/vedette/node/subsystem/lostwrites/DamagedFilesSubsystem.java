package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.AofDirectives;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.replication.replica.ReplicaRole;
import io.vedette.node.subsystem.snapshot.SnapshotDirectives;
import io.vedette.protocol.topology.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a shard copy's damaged files with the data of its master.
 *
 * <p>The copy starts without data, and takes no part in elections. Its files stay untouched until
 * the current master's snapshot has arrived. That of a replaced master may lack writes that only
 * these files have. Without a master, the copy stays out of service while the node's other copies
 * run. Confined to the shard's thread.
 */
public final class DamagedFilesSubsystem implements Subsystem {
  private static final String METRICS =
      """
      damaged_data_sets vedette_damaged_data_sets_total 1 \
      Times that a master's data replaced damaged data files
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private sealed interface Result extends SubsystemMessage {}

  private record Moved(Path directory) implements Result {}

  private record Failed(String reason) implements Result {}

  private final ShardCopyContext copy;
  private final Path directory;
  private final CopyHost host;
  private final ReplicaRole replica;
  private final AppendOnlyFile aof;
  private final PreservationQueue preservation;
  private final BooleanSupplier followsCurrentMaster;

  /** Why the files cannot be loaded; null unless the copy waits for a master's data. */
  private String damage;

  private long replaced;

  public DamagedFilesSubsystem(
      ShardCopyContext copy,
      Path directory,
      CopyHost host,
      ReplicaRole replica,
      AppendOnlyFile aof,
      PreservationQueue preservation,
      BooleanSupplier followsCurrentMaster) {
    this.followsCurrentMaster = followsCurrentMaster;
    this.copy = copy;
    this.directory = directory;
    this.host = host;
    this.replica = replica;
    this.aof = aof;
    this.preservation = preservation;
    copy.messages().register(Result.class, this::on);
  }

  /** Called before the subsystems start. */
  public void onDamage(String reason) {
    LOG.warn(
        "Waiting for a master to replace damaged data files; repair them only if none does: {}",
        reason);
    damage = reason;
    replica.released().onFilesDamaged();
  }

  /**
   * Returns whether the copy may take its role in the shard. Stops the process if no other copy can
   * be the master.
   */
  public boolean admit(Shard shard, String node, long incarnation) {
    boolean isOnlyCopy = shard.master().equals(node) && shard.replicas().isEmpty();
    if (damage != null && (isOnlyCopy || shard.isMaster(node, incarnation))) {
      host.fail(damage);
      return false;
    }
    return true;
  }

  @Override
  public void tick() {
    if (damage != null && !replica.released().isReleased() && followsCurrentMaster.getAsBoolean()) {
      damage = null;
      moveFiles();
    }
  }

  @Override
  public long idleUntilMs() {
    return damage == null ? TickPacer.IDLE : TickPacer.BUSY;
  }

  private void moveFiles() {
    Path snapshot = directory.resolve(copy.settings().get(SnapshotDirectives.DBFILENAME));
    Path aofDirectory = directory.resolve(copy.settings().get(AofDirectives.APPENDDIRNAME));
    preservation.add(() -> {
      try {
        return new Moved(ReplacedFiles.moveDamaged(directory, snapshot, aofDirectory));
      } catch (IOException | RuntimeException | Error e) {
        return new Failed(e.toString());
      }
    });
  }

  private void on(Result result) {
    switch (result) {
      case Moved moved -> {
        replaced++;
        replica.released().onDamagedFilesRemoved();
        aof.start();
        LOG.warn(
            "The damaged data files are replaced, and kept in {}. Check the disk, and delete"
                + " that directory when you no longer need them.",
            moved.directory());
      }
      case Failed failed ->
          host.fail("can't move the damaged data files in " + directory + ": " + failed.reason());
    }
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      out.count("damaged_data_sets", replaced);
      out.metricOnly("files_damaged", damage == null ? 0 : 1);
    }
  }
}
