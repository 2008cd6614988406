package io.vedette.node.subsystem.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vedette.runtime.file.DurableFile;
import io.vedette.store.snapshot.ShardOrigin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records in {@code <dbfilename>.id} which snapshot a shard copy last saved or accepted at startup,
 * so that its own file can be distinguished from one that was copied into its directory. A snapshot
 * is identified by its size and checksum. All methods block and are thread-safe.
 */
public final class KnownSnapshots {
  /** The number of bytes searched for the shard origin field, which follows a few short fields. */
  private static final int HEADER_BYTES = 1024;

  private KnownSnapshots() {}

  /** Returns the identity of a snapshot; empty if the path is not a readable file. */
  public static Optional<String> identify(Path snapshot) {
    try (FileChannel file = FileChannel.open(snapshot, StandardOpenOption.READ)) {
      ByteBuffer checksum = ByteBuffer.allocate(Long.BYTES);
      long size = file.size();
      return size >= Long.BYTES && file.read(checksum, size - Long.BYTES) == Long.BYTES
          ? Optional.of(size + " " + Long.toHexString(checksum.getLong(0)))
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns the recorded identities; none if the record is missing or damaged. */
  public static List<String> read(Path snapshot) {
    try {
      String text = Files.readString(recordOf(snapshot), ISO_8859_1);
      return text.matches("(\\d+ \\p{XDigit}+\n)+") ? text.lines().toList() : List.of();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** Records a snapshot that passed the startup check, unless a save has replaced it since then. */
  public static synchronized void admit(Path snapshot, String identity) throws IOException {
    if (identify(snapshot).equals(Optional.of(identity)) && !read(snapshot).contains(identity)) {
      write(snapshot, List.of(identity));
    }
  }

  /**
   * Replaces a snapshot. The record lists both files during the rename, so a crash leaves a known
   * one. A standalone server's snapshots have no origin and get no record.
   */
  public static synchronized void install(Path temporary, Path snapshot) throws IOException {
    if (!Files.exists(recordOf(snapshot)) && !hasOrigin(temporary)) {
      DurableFile.install(temporary, snapshot);
      return;
    }
    String identity =
        identify(temporary).orElseThrow(() -> new IOException("cannot read " + temporary));
    // Record the old file too, so that it is still recognized if a crash prevents the rename.
    List<String> known = new ArrayList<>(List.of(identity));
    identify(snapshot).ifPresent(known::add);
    write(snapshot, known);
    DurableFile.install(temporary, snapshot);
    write(snapshot, List.of(identity));
  }

  private static boolean hasOrigin(Path snapshot) throws IOException {
    try (InputStream in = Files.newInputStream(snapshot)) {
      return new String(in.readNBytes(HEADER_BYTES), ISO_8859_1).contains(ShardOrigin.FIELD);
    }
  }

  private static void write(Path snapshot, List<String> identities) throws IOException {
    Path record = recordOf(snapshot);
    Path temporary = TemporaryFiles.nextSiblingPath(record);
    byte[] text = (String.join("\n", identities) + "\n").getBytes(ISO_8859_1);
    try {
      DurableFile.replace(record, temporary, ByteBuffer.wrap(text));
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static Path recordOf(Path snapshot) {
    return snapshot.resolveSibling(snapshot.getFileName() + ".id");
  }
}
