package io.vedette.cli.check;

import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanResult;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.AofSource;
import io.vedette.protocol.aof.AofVisitor;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Checks one incremental AOF file and optionally truncates it. */
final class IncrAofCheck {
  private final Path file;
  private final boolean checksummed;
  private final AofAnnotation.History head;
  private final AofScanResult end;

  private IncrAofCheck(
      Path file, AofScanner scanner, AofAnnotation.History head, AofScanResult end) {
    this.file = file;
    this.checksummed = scanner.isChecksummed();
    this.head = head;
    this.end = end;
  }

  /** Captures a file's first history annotation. */
  private static final class Head implements AofVisitor {
    private AofAnnotation.History first;

    @Override
    public void onCommands(byte[] bytes, int at, int length, long filePosition, long streamOffset) {
      // The check needs only the file's structure, not its commands.
    }

    @Override
    public void onHistory(AofAnnotation.History history) {
      first = first == null ? history : first;
    }
  }

  /**
   * Scans a file.
   *
   * @param from the position of the first command, after any RDB preamble
   * @param untilUnixSeconds the time to truncate to
   */
  static IncrAofCheck scan(Path file, long from, long untilUnixSeconds) throws IOException {
    Head head = new Head();
    AofScanner scanner = new AofScanner(head, 0, from, untilUnixSeconds);
    try (FileChannel channel = FileChannel.open(file)) {
      AofScanResult end =
          AofReader.read(new AofSource(channel::read, channel.size()), scanner, from, _ -> {});
      return new IncrAofCheck(file, scanner, head.first, end);
    } catch (AofException e) {
      throw new IllegalStateException("unexpected error while scanning the AOF", e);
    }
  }

  boolean isGood() {
    return end instanceof AofScanResult.Complete;
  }

  boolean isChecksummed() {
    return checksummed;
  }

  /** Returns the first history annotation; null unless the file is checksummed. */
  AofAnnotation.History head() {
    return head;
  }

  /** Returns the stream offset at the end of the file, which must be valid. */
  long endOffset() {
    return ((AofScanResult.Complete) end).streamOffset();
  }

  /** Returns the size of the valid prefix, excluding any closing line that it needs. */
  long goodBytes() {
    return switch (end) {
      case AofScanResult.Complete complete -> complete.fileBytes();
      case AofScanResult.Torn torn -> torn.keepBytes();
      case AofScanResult.Damaged damaged -> damaged.intactBytes();
    };
  }

  /** Size of the file after {@link #cut}. */
  long bytesAfterCut() {
    return goodBytes() + closingLine().length;
  }

  /** Returns the error and its position. */
  String problem() {
    return switch (end) {
      case AofScanResult.Complete _ -> "";
      case AofScanResult.Torn torn ->
          String.format(Locale.ROOT, "0x%16x: torn: %s", torn.keepBytes(), torn.reason());
      case AofScanResult.Damaged damaged ->
          String.format(Locale.ROOT, "0x%16x: damaged: %s", damaged.position(), damaged.reason());
    };
  }

  private byte[] closingLine() {
    return switch (end) {
      case AofScanResult.Complete _ -> new byte[0];
      case AofScanResult.Torn torn -> torn.closingLine();
      case AofScanResult.Damaged damaged -> damaged.closingLine();
    };
  }

  /** Truncates the file after its valid prefix. */
  void cut() throws IOException {
    // An election must not trust the shorter file to have every acknowledged write.
    if (Files.deleteIfExists(file.resolveSibling(AofFile.FSYNC_PROMISE))) {
      DurableFile.syncDirectory(file.toAbsolutePath().getParent());
    }
    DurableFile.cut(file, goodBytes(), closingLine());
  }

  static boolean isRdb(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      byte[] head = in.readNBytes(RdbFormat.MAGIC_BYTES);
      return RdbFormat.begins(head, head.length);
    }
  }
}
