package io.vedette.cli.restore;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.StoredBackup;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An RDB file to restore.
 *
 * @param name identifies the file in messages
 * @param listed the file's entry in a manifest, with its checksum
 * @param slots the slots that the file's shard owned; empty if they are unknown
 * @param placement maps the keys to those slots; the same for all files of a restore
 * @param skipsOtherSlots whether keys outside {@code slots} are left out
 */
public record RdbSource(
    String name,
    Content content,
    Optional<BackupFile> listed,
    SlotSet slots,
    KeyPlacement placement,
    boolean skipsOtherSlots) {
  private static final int CHUNK_BYTES = 256 * 1024;

  /** {@code redis-cli --rdb -} leaves the end marker of the transfer after the RDB. */
  private static final int MAX_TRAILING_BYTES = 40;

  /** Opens the file. It is opened several times, and must not change in between. */
  @FunctionalInterface
  public interface Content {
    InputStream open() throws IOException;
  }

  /** Returns a file about which nothing else is known. */
  public static RdbSource plain(String name, Content content) {
    return new RdbSource(
        name, content, Optional.empty(), SlotSet.NONE, KeyPlacement.DEFAULT, false);
  }

  /** Returns a file of a backup. */
  public static RdbSource of(StoredBackup backup, BackupFile file) {
    SlotSet slots =
        file.slots().equals(BackupFile.NONE) ? SlotSet.NONE : SlotSet.parse(file.slots());
    return new RdbSource(
        file.name(),
        () -> backup.storage().open(file.name()),
        Optional.of(file),
        slots,
        backup.manifest().placement(),
        false);
  }

  /** Returns this file without the keys outside the given slots. */
  public RdbSource only(SlotSet kept) {
    return new RdbSource(name, content, listed, kept, placement, true);
  }

  RdbSource withPlacement(KeyPlacement other) {
    return new RdbSource(name, content, listed, slots, other, skipsOtherSlots);
  }

  /** Returns the slot that a key had in the database that wrote this file. */
  int slotOf(Slice key) {
    return placement.slotOf(key.bytes(), key.offset(), key.length());
  }

  /**
   * Parses the whole file, which checks its structure and its CRC.
   *
   * @param verifies whether to compare the file with the manifest too
   * @return the length and the last bytes of the file, which identify its content
   */
  String read(RdbReader reader, boolean verifies) {
    Optional<StoredBackup.Checksum> checksum =
        listed.filter(_ -> verifies).map(StoredBackup.Checksum::new);
    long totalBytes = 0;
    long lastBytes = 0;
    try (InputStream in = content.open()) {
      byte[][] chunks = {new byte[CHUNK_BYTES], new byte[CHUNK_BYTES]};
      CompletableFuture<Integer> next = readAhead(in, chunks[0], checksum);
      for (int turn = 0, length; (length = ParallelKeyWriter.join(next)) > 0; turn ^= 1) {
        if (Thread.currentThread().isInterrupted()) {
          throw new ClusterException("the restore was canceled");
        }
        next = readAhead(in, chunks[turn ^ 1], checksum);
        reader.feed(chunks[turn], 0, length);
        totalBytes += length;
        for (int i = Math.max(0, length - Long.BYTES); i < length; i++) {
          lastBytes = lastBytes << Byte.SIZE | chunks[turn][i] & 0xFF;
        }
      }
      if (checksum.isPresent()) {
        checksum.get().verify();
      }
    } catch (NoSuchFileException e) {
      throw new UnusableFileException(name + " is missing");
    } catch (IOException | UncheckedIOException e) {
      throw new ClusterException("cannot read " + name + ": " + e.getMessage(), e);
    } catch (BackupException e) {
      throw new UnusableFileException(e.getMessage());
    } catch (RdbException e) {
      throw new UnusableFileException(
          name + " cannot be loaded at byte " + reader.position() + ": " + e.getMessage());
    }
    if (!reader.isComplete()) {
      throw new UnusableFileException(name + " cannot be loaded: unexpected end of file");
    }
    if (totalBytes - reader.consumedBytes() > MAX_TRAILING_BYTES) {
      throw new UnusableFileException(
          name
              + " continues after its snapshot; if it is an append-only file, load it with"
              + " 'vedette server' and back up that server");
    }
    return totalBytes + "/" + Long.toHexString(lastBytes);
  }

  /** Reads and hashes the next chunk while the caller parses the previous one. */
  private static CompletableFuture<Integer> readAhead(
      InputStream in, byte[] chunk, Optional<StoredBackup.Checksum> checksum) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            int length = in.readNBytes(chunk, 0, chunk.length);
            checksum.ifPresent(sum -> sum.update(chunk, length));
            return length;
          } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
          }
        },
        Thread::startVirtualThread);
  }
}
