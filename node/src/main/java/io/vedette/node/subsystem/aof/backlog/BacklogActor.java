package io.vedette.node.subsystem.aof.backlog;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Reads one {@link BacklogRange} in chunks, on the shard's request. Spawn it on a blocking
 * dispatcher. It keeps its files open, so a rewrite can safely delete them.
 *
 * <p>Supervision: after any failure, the actor sends {@link BacklogEvent.Failed} and stops.
 */
public final class BacklogActor {
  public enum Command {
    /** Requests the next piece. */
    PULL,
    /** Closes the files and stops the actor. */
    STOP
  }

  private BacklogActor() {}

  /** Creates an actor that immediately reports whether the files contain the range. */
  public static Behavior<Command> create(BacklogRange range, Consumer<BacklogEvent> shard) {
    return Behaviors.setup(_ -> {
      try {
        AofBacklogReader files = AofBacklogReader.open(range);
        shard.accept(new BacklogEvent.Covered(range.reader()));
        return reading(range, files, shard);
      } catch (IOException | RuntimeException | Error e) {
        shard.accept(failed(range, e));
        return Behaviors.stopped();
      }
    });
  }

  private static BacklogEvent failed(BacklogRange range, Throwable e) {
    return new BacklogEvent.Failed(
        range.reader(), e.getMessage() == null ? e.toString() : e.getMessage());
  }

  private static Behavior<Command> reading(
      BacklogRange range, AofBacklogReader files, Consumer<BacklogEvent> shard) {
    return Behaviors.receive(Command.class)
        .onMessageEquals(
            Command.PULL,
            () -> {
              try {
                shard.accept(new BacklogEvent.Piece(range.reader(), files.next()));
                return Behaviors.same();
              } catch (IOException | RuntimeException | Error e) {
                shard.accept(failed(range, e));
                return Behaviors.stopped();
              }
            })
        .onMessageEquals(Command.STOP, Behaviors::stopped)
        .onSignal(
            PostStop.class,
            _ -> {
              files.close();
              return Behaviors.same();
            })
        .build();
  }
}
