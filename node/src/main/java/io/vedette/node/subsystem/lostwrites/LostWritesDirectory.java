package io.vedette.node.subsystem.lostwrites;

import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.runtime.file.DurableFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Manages the lost-writes files of a shard copy, one file per incident. Files are named by time, so
 * they sort chronologically. Uses blocking I/O.
 */
final class LostWritesDirectory {
  private static final int MAX_FILES = 100;
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final String UNFINISHED = ".new";
  private static final Duration STALE_FILE_AGE = Duration.ofHours(1);

  private final Path directory;
  private final long maxBytes;

  /**
   * @param maxBytes the total size limit; older files are deleted to make room
   */
  LostWritesDirectory(Path directory, long maxBytes) {
    this.directory = directory;
    this.maxBytes = maxBytes;
  }

  /** Writes the contents of a file. */
  interface Content {
    void writeTo(LostWritesWriter text) throws IOException;
  }

  /**
   * The result of saving lost writes.
   *
   * @param file empty if there was nothing to save
   */
  record Kept(String file, long writes, long missingBytes) {}

  /** Writes a file, unless only acknowledgment requests and heartbeats were lost. */
  Kept keep(LostWritesHeader head, List<OffsetTimeline.Moment> moments, Content content)
      throws IOException {
    Files.createDirectories(directory);
    sweep(head.at());
    Path file = directory.resolve(head.at().toString().replace(':', '-') + LostWritesHeader.SUFFIX);
    Path temporary = file.resolveSibling(file.getFileName() + UNFINISHED);
    try (FileChannel channel =
        FileChannel.open(
            temporary,
            StandardOpenOption.WRITE,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING)) {
      OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
      byte[] room = head.toBytes();
      out.write(room);
      LostWritesWriter text =
          new LostWritesWriter(out, head.sharedBytes(), moments, maxBytes - room.length);
      content.writeTo(text);
      text.end(head.reachedBytes());
      out.flush();
      if (text.writes() == 0 && text.missingBytes() == 0) {
        return new Kept("", 0, 0);
      }
      ByteBuffer counted =
          ByteBuffer.wrap(
              head.with(text.writes(), text.missingBytes(), channel.position()).toBytes());
      out.write(text.repeated().toBytes());
      out.flush();
      while (counted.hasRemaining()) {
        channel.write(counted, counted.position());
      }
      channel.force(true);
      freeUpSpace(channel.size());
      DurableFile.install(temporary, file);
      return new Kept(file.toString(), text.writes(), text.missingBytes());
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Deletes unfinished files left by a crash. Recent ones may still be in use. */
  private void sweep(Instant now) throws IOException {
    for (Path file : files(UNFINISHED)) {
      if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(STALE_FILE_AGE))) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Lists the files with this suffix, oldest first. */
  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> found = Files.list(directory)) {
      return found.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private void freeUpSpace(long bytes) throws IOException {
    List<Path> files = files(LostWritesHeader.SUFFIX).reversed();
    long sum = bytes;
    for (int i = 0; i < files.size(); i++) {
      sum += Files.size(files.get(i));
      if (sum > maxBytes || i + 1 >= MAX_FILES) {
        Files.delete(files.get(i));
        Files.deleteIfExists(
            directory.resolve(files.get(i).getFileName() + LostWritesHeader.REPLAYED_SUFFIX));
      }
    }
  }
}
