package io.vedette.node.subsystem.verify;

import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanResult;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.AofSource;
import io.vedette.protocol.aof.AofVisitor;
import io.vedette.protocol.rdb.Crc64;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.runtime.file.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks the checksums and offsets of an append-only file that is in use, at a limited rate. It
 * keeps no value in memory. {@link #findDamage} blocks; the other methods are thread-safe.
 */
final class AofVerifier implements AofVisitor {
  /** Limits the rate to 50 MB/s. */
  private static final long PAUSE_NS_PER_BYTE = 20;

  private static final int PIECE_BYTES = 128 * 1024;
  private static final int MAX_ATTEMPTS = 4;

  /** The start of a base file, which has its offset. */
  private static final int HEAD_BYTES = 1024;

  private final AofLocation place;
  private final long writtenOffset;
  private final AtomicLong readBytes = new AtomicLong();
  private volatile boolean isCanceled;

  /** The offset at which the previous file ends; -1 if that is unknown. */
  private long previousEnd;

  /**
   * @param writtenOffset the offset up to which the files must hold the stream; the writer may be
   *     in the middle of anything later
   */
  AofVerifier(AofLocation place, long writtenOffset) {
    this.place = place;
    this.writtenOffset = writtenOffset;
  }

  long readBytes() {
    return readBytes.get();
  }

  /** Makes {@link #findDamage} throw {@link CancellationException}. */
  void cancel() {
    isCanceled = true;
  }

  /**
   * Describes the first damage. A rewrite can delete a file before it is opened, or shorten the one
   * that it closes, so damage counts only if it shows twice with the same manifest.
   */
  Optional<String> findDamage() throws IOException {
    byte[] failed = null;
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      byte[] manifest = Files.readAllBytes(place.manifest());
      Optional<String> damage = check(manifest);
      if (damage.isEmpty()
          || Arrays.equals(failed, manifest)
              && Arrays.equals(failed, Files.readAllBytes(place.manifest()))) {
        return damage;
      }
      failed = manifest;
    }
    throw new IOException("rewrites keep replacing the files");
  }

  private Optional<String> check(byte[] manifest) throws IOException {
    String name = place.manifest().getFileName().toString();
    List<FileChannel> channels = new ArrayList<>();
    previousEnd = -1;
    try {
      List<AofFile> files = AofManifest.parse(manifest).toLoad();
      // An open file stays readable when a rewrite deletes it.
      for (AofFile file : files) {
        name = file.name();
        channels.add(FileChannel.open(place.directory().resolve(name)));
      }
      for (int i = 0; i < files.size(); i++) {
        name = files.get(i).name();
        FileChannel channel = channels.get(i);
        AofSource source = new AofSource((into, at) -> read(channel, into, at), channel.size());
        if (files.get(i).kind() != AofFile.Kind.BASE) {
          checkIncrement(source, i == files.size() - 1);
        } else if (name.endsWith(".rdb")) {
          checkBase(source);
        }
      }
      return Optional.empty();
    } catch (AofException | RdbException e) {
      return Optional.of(name + ": " + e.getMessage());
    } catch (IOException e) {
      return Optional.of(name + ": " + FileErrors.reason(e));
    } finally {
      for (FileChannel channel : channels) {
        channel.close();
      }
    }
  }

  private int read(FileChannel channel, ByteBuffer into, long position) throws IOException {
    if (isCanceled) {
      throw new CancellationException();
    }
    int count = channel.read(into, position);
    long before = readBytes.getAndAdd(Math.max(0, count));
    LockSupport.parkNanos(
        (readBytes.get() / PIECE_BYTES - before / PIECE_BYTES) * PIECE_BYTES * PAUSE_NS_PER_BYTE);
    return count;
  }

  private void checkBase(AofSource source) throws IOException, AofException, RdbException {
    long end = source.sizeBytes() - Long.BYTES;
    if (end <= 0) {
      throw new AofException("the file is truncated");
    }
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    long crc = 0;
    for (long at = 0; at < end; at += piece.limit()) {
      source.readFully(piece.clear().limit((int) Math.min(PIECE_BYTES, end - at)), at);
      crc = Crc64.update(crc, piece.array(), 0, piece.limit());
    }
    source.readFully(piece.clear().limit(1 + Long.BYTES), end - 1);
    // With 'rdbchecksum no', the checksum is 0.
    boolean hasNoChecksum = piece.get(0) == (byte) RdbFormat.OPCODE_EOF && piece.getLong(1) == 0;
    if (piece.getLong(1) != crc && !hasNoChecksum) {
      throw new AofException("wrong checksum");
    }
    source.readFully(piece.clear().limit((int) Math.min(HEAD_BYTES, end)), 0);
    Map<String, String> fields = new HashMap<>();
    new RdbReader(new RdbCheck(0, fields::put)).feed(piece.array(), 0, piece.limit());
    previousEnd =
        fields.containsKey("vedette-epoch") ? Long.parseLong(fields.get("repl-offset")) : -1;
  }

  private void checkIncrement(AofSource source, boolean isLast) throws IOException, AofException {
    AofScanner scanner = new AofScanner(this, 0);
    AofScanResult end = AofReader.read(source, scanner, 0, _ -> {});
    if (isLast ? end.streamOffset() < writtenOffset : !(end instanceof AofScanResult.Complete)) {
      throw new AofException(
          switch (end) {
            case AofScanResult.Damaged it -> it.reason() + ", at position " + it.position();
            case AofScanResult.Torn it -> it.reason() + ", at position " + it.keepBytes();
            case AofScanResult.Complete it -> "the file ends at offset " + it.streamOffset();
          });
    }
    previousEnd = scanner.isChecksummed() ? end.streamOffset() : -1;
  }

  @Override
  public void onHistory(AofAnnotation.History history) throws AofException {
    if (previousEnd >= 0 && !history.follows(previousEnd)) {
      throw new AofException("the file does not continue the previous one");
    }
    previousEnd = -1;
  }

  @Override
  public void onCommands(byte[] bytes, int at, int length, long filePosition, long streamOffset) {
    // The scanner has checked them.
  }
}
