package io.vedette.node.subsystem.shutdown;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.ShardMessage;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link CopyShutdown} to a shard copy. A shutdown that may save waits until a paused
 * script has finished.
 */
public final class ShutdownSubsystem implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(ShutdownDirectives.all());

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long SECOND_MS = 1000;

  private final ShardCopyContext copy;
  private final BooleanSupplier scriptPaused;
  private final CopyShutdown shutdown;

  /**
   * Creates the subsystem.
   *
   * @param scriptPaused whether a script is paused halfway; a supplier because the script engine
   *     depends on this subsystem through the copy's state
   */
  public ShutdownSubsystem(
      ShardCopyContext copy,
      Replication replication,
      AppendOnlyFile aof,
      FileSnapshots snapshots,
      RdbSaver saves,
      LoadingState loading,
      BooleanSupplier scriptPaused) {
    this.copy = copy;
    this.scriptPaused = scriptPaused;
    this.shutdown =
        new CopyShutdown(
            replication,
            aof,
            snapshots,
            saves,
            loading,
            () -> copy.settings().get(ShutdownDirectives.SHUTDOWN_TIMEOUT) * SECOND_MS,
            copy.clock(),
            text -> LOG.info("{}", text));
  }

  public CopyShutdown shutdown() {
    return shutdown;
  }

  /**
   * The process wants to end: the copy makes ready. What is saved then must not be half a script.
   *
   * @param done gets the reason if it cannot; on the shard's thread
   */
  public void prepare(ShutdownRequest request, Consumer<Optional<String>> done) {
    if (!request.noSave() && scriptPaused.getAsBoolean()) {
      copy.ports().inbox().tell(new ShardMessage.DataTask(0, () -> shutdown.begin(request, done)));
    } else {
      shutdown.begin(request, done);
    }
  }

  /** The process does not end after all. */
  public void cancelShutdown() {
    shutdown.cancel();
    copy.ports().resumeAll().run();
  }

  @Override
  public Runnable afterMessageHook() {
    return shutdown::proceed;
  }
}
