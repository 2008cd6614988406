package io.vedette.protocol.aof;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** Builds an incremental AOF file for tests and records where it can be truncated cleanly. */
final class TestIncrAof {
  static final String ID = "8371b4fb1155b71f4a04d3e1bc3e18c4a990aeeb";

  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private final ByteArrayOutputStream stream = new ByteArrayOutputStream();
  private final long startOffset;
  private final AofBlock block;
  private final byte[] line = new byte[AofAnnotation.HISTORY_BYTES];

  /** Maps the file position at the end of each block to the stream length there. */
  final TreeMap<Integer, Integer> blockEnds = new TreeMap<>();

  /** Where each command of the file begins. */
  final List<Integer> commandStarts = new ArrayList<>();

  private TestIncrAof(long startOffset) {
    this.startOffset = startOffset;
    this.block = new AofBlock(startOffset);
  }

  static TestIncrAof checksummed(long startOffset) {
    TestIncrAof increment = new TestIncrAof(startOffset);
    increment.history(ID);
    increment.close();
    return increment;
  }

  /** Starts a file in Redis's format, without checksums. */
  static TestIncrAof plain() {
    return new TestIncrAof(0);
  }

  TestIncrAof history(String id) {
    return annotation(
        new AofAnnotation.History(
            id, block.streamOffset(), AofAnnotation.NO_ID, AofAnnotation.NO_OFFSET, 7, 0));
  }

  TestIncrAof timestamp(long seconds) {
    return annotation(new AofAnnotation.Timestamp(seconds));
  }

  private TestIncrAof annotation(AofAnnotation annotation) {
    file.write(line, 0, block.annotation(annotation, line, 0));
    return this;
  }

  TestIncrAof command(String... words) {
    StringBuilder text = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return raw(text.toString());
  }

  TestIncrAof raw(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    commandStarts.add(file.size());
    block.stream(bytes, 0, bytes.length);
    file.writeBytes(bytes);
    stream.writeBytes(bytes);
    return this;
  }

  TestIncrAof close() {
    file.write(line, 0, block.close(line, 0));
    blockEnds.put(file.size(), stream.size());
    return this;
  }

  /** Several blocks of sets, transactions, timestamps and changes of history. */
  static TestIncrAof random(Random random, int blocks, int longestValue) {
    TestIncrAof increment = checksummed(random.nextLong(1L << 40));
    for (int i = 0; i < blocks; i++) {
      int units = 1 + random.nextInt(6);
      for (int k = 0; k < units; k++) {
        increment.randomUnit(random, longestValue);
      }
      increment.close();
    }
    return increment;
  }

  private void randomUnit(Random random, int longestValue) {
    switch (random.nextInt(8)) {
      case 0 -> timestamp(1_700_000_000L + random.nextInt(1000));
      case 1 -> history(ID.replace('8', (char) ('0' + random.nextInt(10))));
      case 2 -> {
        command("MULTI");
        command("SET", "a", value(random, longestValue));
        command("INCR", "b");
        command("EXEC");
      }
      case 3 -> command("SELECT", Integer.toString(random.nextInt(16)));
      default -> command("SET", "key:" + random.nextInt(), value(random, longestValue));
    }
  }

  private static String value(Random random, int longest) {
    byte[] bytes = new byte[random.nextInt(longest)];
    random.nextBytes(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  byte[] file() {
    return file.toByteArray();
  }

  byte[] stream() {
    return stream.toByteArray();
  }

  long startOffset() {
    return startOffset;
  }

  /** Returns the stream length of the complete blocks within a prefix of the file. */
  int streamBytesOfBlocks(int bytes) {
    return blockEnds.floorEntry(bytes) == null ? 0 : blockEnds.floorEntry(bytes).getValue();
  }

  /** Where the last block that ends within the first {@code bytes} of the file ends. */
  int lastBlockEnd(int bytes) {
    return blockEnds.floorKey(bytes) == null ? 0 : blockEnds.floorKey(bytes);
  }
}
