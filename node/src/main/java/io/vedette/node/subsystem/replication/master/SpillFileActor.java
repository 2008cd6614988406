package io.vedette.node.subsystem.replication.master;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.subsystem.replication.common.SpillEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * Appends to and reads from the temporary file of a {@link LogSpill}. Spawn it on a blocking
 * dispatcher. The file has no name while it is open, so a crash leaves nothing behind.
 *
 * <p>Supervision: every failure is reported as a {@link SpillEvent}.
 */
public final class SpillFileActor {
  public sealed interface Command {}

  public record Append(byte[] bytes) implements Command {}

  public record Read(int bytes) implements Command {}

  public record Close() implements Command {}

  private final Path directory;
  private final Consumer<SpillEvent> shard;
  private FileChannel file;
  private FileStore disk;
  private long writtenBytes;
  private long readBytes;
  private boolean isFull;

  private SpillFileActor(Path directory, Consumer<SpillEvent> shard) {
    this.directory = directory;
    this.shard = shard;
  }

  public static Behavior<Command> create(Path directory, Consumer<SpillEvent> shard) {
    return Behaviors.setup(_ -> new SpillFileActor(directory, shard).behavior());
  }

  private Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(Append.class, append -> append(append.bytes))
        .onMessage(Read.class, read -> read(read.bytes))
        .onMessage(Close.class, _ -> Behaviors.stopped())
        .onSignal(PostStop.class, _ -> close())
        .build();
  }

  private Behavior<Command> append(byte[] bytes) {
    if (isFull) {
      return Behaviors.same();
    }
    try {
      if (file == null) {
        open();
      }
      // Use at most half of the free disk space. The append-only file, snapshots and other shards'
      // files have priority.
      if (disk.getUsableSpace() < writtenBytes + bytes.length) {
        throw new IOException("it would take more than half of the free disk space");
      }
      for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
        writtenBytes += file.write(rest, writtenBytes);
      }
      shard.accept(new SpillEvent.Written());
    } catch (IOException e) {
      isFull = true;
      shard.accept(new SpillEvent.Full(e.toString()));
    }
    return Behaviors.same();
  }

  private void open() throws IOException {
    disk = Files.getFileStore(directory.toAbsolutePath());
    file =
        FileChannel.open(
            Files.createTempFile(directory, "temp-resync-", ".log"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  private Behavior<Command> read(int bytes) {
    try {
      ByteBuffer piece = ByteBuffer.allocate(bytes);
      while (piece.hasRemaining()) {
        if (file.read(piece, readBytes + piece.position()) < 0) {
          throw new IOException("the file ends early");
        }
      }
      readBytes += bytes;
      shard.accept(new SpillEvent.Read(piece.array()));
    } catch (IOException e) {
      shard.accept(new SpillEvent.ReadFailed(e.toString()));
    }
    return Behaviors.same();
  }

  private Behavior<Command> close() throws IOException {
    if (file != null) {
      file.close();
    }
    return Behaviors.same();
  }
}
