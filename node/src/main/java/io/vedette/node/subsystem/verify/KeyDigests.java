package io.vedette.node.subsystem.verify;

import io.vedette.control.message.VerifyReport.Sample;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.store.snapshot.DigestOutput;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;

/**
 * Adds each key's digest to two buckets, which independent bits of the key's hash select. Few equal
 * keys share both buckets with differing ones, so a second walk needs to list only a few keys.
 */
final class KeyDigests implements DigestOutput.Listener {
  static final int BUCKETS = 4096;

  /** Of more keys, those with the lowest hashes are listed, which are the same on every copy. */
  static final int MAX_SAMPLES = 2000;

  private static final int HALF = BUCKETS / 2;
  private static final int MAX_NAME_BYTES = 200;

  private final long[] buckets = new long[BUCKETS];
  private final BitSet suspects;
  private final TreeMap<Long, Sample> samples = new TreeMap<>();
  private long keys;

  /**
   * @param suspects the buckets whose keys are listed
   */
  KeyDigests(BitSet suspects) {
    this.suspects = suspects;
  }

  @Override
  public void onDigest(
      int database, byte[] key, int offset, int length, long keyHash, long digest) {
    int first = (int) keyHash & HALF - 1;
    int second = HALF + ((int) (keyHash >>> 16) & HALF - 1);
    buckets[first] += digest;
    buckets[second] += digest;
    keys += database == DigestOutput.LIBRARIES ? 0 : 1;
    if (suspects.get(first)
        && suspects.get(second)
        && (samples.size() < MAX_SAMPLES || keyHash < samples.lastKey())) {
      samples.put(keyHash, new Sample(keyHash, digest, name(database, key, offset, length)));
      if (samples.size() > MAX_SAMPLES) {
        samples.pollLastEntry();
      }
    }
  }

  private static String name(int database, byte[] key, int offset, int length) {
    int shown = Math.min(length, MAX_NAME_BYTES);
    String name =
        EscapedText.of(new String(key, offset, shown, StandardCharsets.ISO_8859_1))
            + (shown < length ? "..." : "");
    return switch (database) {
      case 0 -> name;
      case DigestOutput.LIBRARIES -> name + " (function library)";
      default -> name + " (database " + database + ")";
    };
  }

  long keys() {
    return keys;
  }

  List<Long> buckets() {
    return Arrays.stream(buckets).boxed().toList();
  }

  /** Returns the listed keys in the order of their hashes. */
  List<Sample> samples() {
    return List.copyOf(samples.values());
  }
}
