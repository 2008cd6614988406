package io.vedette.protocol.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/** Reads an incremental AOF file through an {@link AofScanner} and returns the result. Blocking. */
public final class AofReader {
  private AofReader() {}

  /**
   * Reads a file to its end.
   *
   * @param scanner a new scanner that starts at {@code from}
   * @param from the position of the first command, after any RDB preamble
   * @param progress receives the file position up to which the commands were delivered
   * @throws AofException if the scanner's visitor throws it
   */
  public static AofScanResult read(
      AofSource source, AofScanner scanner, long from, LongConsumer progress)
      throws IOException, AofException {
    boolean ours = from == 0 && isVedetteFormat(source);
    AofTail tail = ours ? AofTail.of(source) : new AofTail(source.sizeBytes(), AofTail.Kind.NONE);
    AofSource content = new AofSource(source.bytes(), tail.contentBytes());
    while (scanner.advance(content)) {
      progress.accept(scanner.deliveredPosition());
    }
    return classifyTail(source, scanner.finish(content), tail);
  }

  private static boolean isVedetteFormat(AofSource source) throws IOException {
    ByteBuffer word = ByteBuffer.allocate(AnnotationLine.WORD_BYTES);
    while (word.hasRemaining() && source.read(word, word.position()) >= 0) {}
    return !word.hasRemaining() && AnnotationLine.begins(word.array(), 0, "#VH:");
  }

  private static AofScanResult classifyTail(AofSource source, AofScanResult end, AofTail tail)
      throws IOException {
    return switch (end) {
      case AofScanResult.Complete whole when tail.kind() == AofTail.Kind.ZEROS ->
          new AofScanResult.Torn(
              whole.fileBytes(),
              new byte[0],
              whole.streamOffset(),
              "the file contains only zeros from position " + whole.fileBytes() + " to the end");
      case AofScanResult.Damaged damage
          when tail.isHalfWritten(source, damage.intactBytes(), damage.streamOffset()) ->
          new AofScanResult.Torn(
              damage.intactBytes(),
              damage.closingLine(),
              damage.streamOffset(),
              "the last block was only partially written");
      default -> end;
    };
  }
}
