package io.vedette.node.subsystem.snapshot;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.protocol.rdb.RdbDraft;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one snapshot file, on a dispatcher for blocking work: compression, checksum and disk stay
 * away from the event loop. Lives as long as the file is being made.
 *
 * <p>Supervision: after any failure, the actor deletes its temporary file, sends {@link
 * SnapshotFileEvent.Failed} and ignores its messages until the shard aborts the file.
 */
final class SnapshotFileActor extends AbstractOnMessageBehavior<SnapshotFileActor.Command> {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  sealed interface Command {}

  /** Appends a piece. The actor owns the draft until it returns it in its reply. */
  record Write(RdbDraft draft) implements Command {}

  /** Completes or discards the file, and stops the actor. */
  enum Ending implements Command {
    END,
    ABORT
  }

  private final SnapshotFileWriter writer;
  private final long number;
  private final Consumer<SnapshotFileEvent> shard;
  private boolean opened;

  /** Set after a failure, so that queued writes are ignored. */
  private boolean failed;

  private SnapshotFileActor(
      ActorContext<Command> context,
      SnapshotFileWriter writer,
      long number,
      Consumer<SnapshotFileEvent> shard) {
    super(context);
    this.writer = writer;
    this.number = number;
    this.shard = shard;
  }

  static Behavior<Command> create(
      SnapshotFileWriter writer, long number, Consumer<SnapshotFileEvent> shard) {
    return Behaviors.setup(context -> new SnapshotFileActor(context, writer, number, shard));
  }

  @Override
  public Behavior<Command> onMessage(Command message) {
    if (failed) {
      return message == Ending.ABORT ? Behaviors.stopped() : this;
    }
    try {
      return handle(message);
    } catch (IOException | RuntimeException | Error e) {
      // Report every failure, or the snapshot would never end. An uncaught Error would stop the
      // process.
      failed = true;
      discard();
      shard.accept(new SnapshotFileEvent.Failed(number, reason(e)));
      return this;
    }
  }

  private Behavior<Command> handle(Command message) throws IOException {
    if (message == Ending.ABORT) {
      discard();
      return Behaviors.stopped();
    }
    if (!opened) {
      writer.open();
      opened = true;
    }
    if (message instanceof Write write) {
      writer.write(write.draft());
      shard.accept(new SnapshotFileEvent.Written(number, write.draft()));
      return this;
    }
    shard.accept(new SnapshotFileEvent.Completed(number, writer.finish()));
    return Behaviors.stopped();
  }

  private void discard() {
    try {
      writer.discard();
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("Could not delete a temporary snapshot file: {}", reason(e));
    }
  }

  private static String reason(Throwable e) {
    if (e instanceof FileSystemException named && named.getReason() == null) {
      return named.getClass().getSimpleName().replace("Exception", "") + ": " + named.getFile();
    }
    return e instanceof IOException && e.getMessage() != null ? e.getMessage() : e.toString();
  }
}
