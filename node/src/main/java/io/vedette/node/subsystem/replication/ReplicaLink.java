package io.vedette.node.subsystem.replication;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.engine.ChildActorsAdapter;
import io.vedette.node.log.LogReader;

/**
 * The actor that streams a master's replication log to one replica, as fast as the connection
 * allows. Input from the replica arrives as ordinary commands and does not pass through it.
 *
 * <p>It runs on the shard's event loop, so it uses the log and the connection without copying
 * between threads. It is woken once for any number of batches and sends all new bytes together.
 */
public final class ReplicaLink {
  private enum Message {
    WAKE,
    STOP
  }

  /** The shard's handle to a link. It skips a wake-up if one is already pending. */
  private static final class Handle implements ReplicationPort.Feed {
    private ChildActorsAdapter.Child<Message> link;
    private boolean woken;

    @Override
    public void wake() {
      if (!woken) {
        woken = true;
        link.tell(Message.WAKE);
      }
    }

    @Override
    public void stop() {
      link.tell(Message.STOP);
    }
  }

  private ReplicaLink() {}

  /** Starts a link on the shard's dispatcher. */
  public static ReplicationPort.Feed start(
      ChildActorsAdapter children, ReplicaProgress progress, ReplicaOutput output, byte[] first) {
    Handle handle = new Handle();
    handle.link =
        children.spawn(
            starting(progress.reader(), output, handle, first),
            "replica-link-" + progress.sessionId(),
            DispatcherSelector.sameAsParent());
    return handle;
  }

  private static Behavior<Message> starting(
      LogReader reader, ReplicaOutput output, Handle handle, byte[] first) {
    return Behaviors.setup(
        _ -> {
          output.send(first, 0, first.length);
          return feeding(reader, output, handle);
        });
  }

  private static Behavior<Message> feeding(LogReader reader, ReplicaOutput output, Handle handle) {
    return Behaviors.receive(
        (context, message) -> {
          if (message == Message.STOP) {
            return Behaviors.stopped();
          }
          handle.woken = false;
          try {
            pump(reader, output);
          } catch (RuntimeException | Error e) {
            // Close the connection, or the replica would wait for data that never comes.
            context
                .getLog()
                .error("Failed to send the replication stream to a replica; disconnecting it", e);
            output.close();
            return Behaviors.stopped();
          }
          return Behaviors.same();
        });
  }

  private static void pump(LogReader reader, ReplicaOutput output) {
    // If the connection is full, its owner wakes the link when it becomes writable again.
    while (output.isWritable()) {
      int bytes = reader.readable();
      if (bytes == 0) {
        return;
      }
      if (reader.pages() == null) {
        output.send(reader.array(), reader.from(), bytes);
      } else {
        output.send(reader.pages(), reader.from(), bytes);
      }
      reader.advance(bytes);
    }
  }
}
