package io.vedette.node.subsystem.shutdown;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.store.command.ClientKind;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link CopyShutdown} to a shard copy and to the {@link ShutdownCoordinator}. A shutdown
 * that may save waits until a paused script has finished.
 */
public final class ShutdownSubsystem implements Subsystem, ProcessCommands.Shutdowns {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(ShutdownDirectives.all());

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long SECOND_MS = 1000;

  /** A client of this copy that is blocked in SHUTDOWN. */
  private record Requester(int attempt, Runnable failed) {}

  private final ShardCopyContext copy;
  private final ShutdownCoordinator coordinator;
  private final CopyShutdown shutdown;
  private final Queue<Requester> requesters = new ArrayDeque<>();
  private int canceledAttempt;

  public ShutdownSubsystem(
      ShardCopyContext copy,
      Replication replication,
      AppendOnlyFile aof,
      FileSnapshots snapshots,
      RdbSaver saves,
      LoadingState loading,
      ShutdownCoordinator coordinator) {
    this.copy = copy;
    this.coordinator = coordinator;
    this.shutdown =
        new CopyShutdown(
            replication,
            aof,
            snapshots,
            saves,
            loading,
            this::hasUnsentMessages,
            () -> copy.settings().get(ShutdownDirectives.SHUTDOWN_TIMEOUT) * SECOND_MS,
            copy.clock(),
            text -> LOG.info("{}", text));
    copy.messages().register(ShutdownMessage.class, this::on);
  }

  private boolean hasUnsentMessages() {
    return copy.clients().sessions().stream()
        .filter(session -> session.proxy() != null && session.kind() == ClientKind.PUBSUB)
        .anyMatch(session -> session.socket().outputBytes() > 0);
  }

  public CopyShutdown shutdown() {
    return shutdown;
  }

  /** Returns whether a signal makes the copy save a snapshot even without save points. */
  public boolean savesOnSignal() {
    return copy.settings().get(ShutdownDirectives.SHUTDOWN_ON_SIGTERM).save()
        || copy.settings().get(ShutdownDirectives.SHUTDOWN_ON_SIGINT).save();
  }

  @Override
  public void request(ShutdownRequest request, Runnable failed) {
    requesters.add(new Requester(coordinator.request(request), failed));
  }

  @Override
  public boolean abort() {
    return coordinator.abort();
  }

  private void on(ShutdownMessage message) {
    switch (message) {
      case ShutdownMessage.Prepare(int attempt, ShutdownRequest request) -> {
        if (attempt > canceledAttempt) {
          shutdown.begin(request, failure -> coordinator.onPrepared(attempt, failure));
        }
      }
      case ShutdownMessage.Cancel(int attempt) -> cancel(attempt);
    }
  }

  private void cancel(int attempt) {
    canceledAttempt = attempt;
    shutdown.cancel();
    copy.ports().resumeAll().run();
    while (!requesters.isEmpty() && requesters.peek().attempt() <= attempt) {
      requesters.remove().failed().run();
    }
  }

  @Override
  public Runnable afterMessageHook() {
    return shutdown::proceed;
  }
}
