package io.vedette.node.subsystem.debug;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.store.type.Types;
import io.vedette.store.type.dump.DumpCommands;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers DEBUG and drives the data reloads that it requests. */
public final class DebugSubsystem implements Subsystem {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final Reload reload;

  public DebugSubsystem(
      ShardCopyContext copy,
      CopyDescriptor place,
      WriteStream stream,
      LoadingState loading,
      RdbSaver saves,
      Durability disk,
      SnapshotMemory memory) {
    this.reload = new Reload(loading, saves, disk);
    copy.commands()
        .registerLazily(
            CommandCategory.ADMIN,
            all ->
                DebugCommands.register(
                    all,
                    DebugSubsystem::sleep,
                    new CopyReloads(copy, reload, place, stream, saves, disk, memory),
                    LOG::warn,
                    Types::value,
                    entry -> DumpCommands.bytes(entry, Types::value)));
  }

  public Reload reload() {
    return reload;
  }

  /** Blocks the event loop on purpose, to simulate a hung copy. */
  private static void sleep(long milliseconds) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(milliseconds);
    for (long left = deadline - System.nanoTime(); left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  @Override
  public Runnable afterMessageHook() {
    return reload::proceed;
  }
}
