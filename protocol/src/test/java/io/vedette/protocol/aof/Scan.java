package io.vedette.protocol.aof;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Records the output and result of an {@link AofScanner}. */
final class Scan implements AofVisitor {
  final ByteArrayOutputStream stream = new ByteArrayOutputStream();
  final List<AofAnnotation> annotations = new ArrayList<>();

  /** The start and end offsets of the delivered stream; -1 if nothing was delivered. */
  long firstOffset = -1;

  long nextOffset = -1;
  AofScanResult end;
  private byte[] file;

  static Scan of(byte[] file) {
    return of(file, file.length, Integer.MAX_VALUE);
  }

  /** Scans the first {@code length} bytes in chunks of {@code piece} bytes. */
  static Scan of(byte[] file, int length, int piece) {
    return of(file, length, piece, Long.MAX_VALUE);
  }

  static Scan of(byte[] file, int length, int piece, long untilUnixSeconds) {
    Scan scan = new Scan();
    scan.file = file;
    AofScanner scanner = new AofScanner(scan, 0, 0, untilUnixSeconds);
    AofSource source = sourceOf(file, length, piece);
    try {
      while (scanner.advance(source)) {}
      scan.end = scanner.finish(source);
    } catch (AofException | IOException e) {
      throw new AssertionError(e);
    }
    return scan;
  }

  /** Returns a source that reads at most {@code piece} bytes at a time. */
  static AofSource sourceOf(byte[] file, int length, int piece) {
    return new AofSource(
        (target, position) -> {
          int count = Math.min(piece, target.remaining());
          target.put(file, (int) position, count);
          return count;
        },
        length);
  }

  /** Scans a file with {@link AofReader}. */
  static Scan of(Path path) throws IOException {
    Scan scan = new Scan();
    scan.file = Files.readAllBytes(path);
    try (FileChannel channel = FileChannel.open(path)) {
      scan.end =
          AofReader.read(
              new AofSource(channel::read, channel.size()), new AofScanner(scan, 0), 0, _ -> {});
    } catch (AofException e) {
      throw new AssertionError(e);
    }
    return scan;
  }

  @Override
  public void onCommands(
      byte[] bytes, int offset, int length, long filePosition, long offsetBytes) {
    if (nextOffset >= 0 && offsetBytes != nextOffset) {
      throw new AssertionError("a gap: " + nextOffset + " to " + offsetBytes);
    }
    for (int i = 0; i < length; i++) {
      if (bytes[offset + i] != file[(int) filePosition + i]) {
        throw new AssertionError("not what stands at position " + filePosition);
      }
    }
    firstOffset = firstOffset < 0 ? offsetBytes : firstOffset;
    nextOffset = offsetBytes + length;
    stream.write(bytes, offset, length);
  }

  @Override
  public void onHistory(AofAnnotation.History history) {
    annotations.add(history);
  }

  @Override
  public void onTimestamp(long unixSeconds, long filePosition) {
    annotations.add(new AofAnnotation.Timestamp(unixSeconds));
  }

  byte[] handedOut() {
    return stream.toByteArray();
  }
}
