package io.vedette.tests.differential;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Generates random arguments that favor edge cases: few keys, boundary numbers, and binary or empty
 * strings.
 */
public final class Draw {
  private static final int KEYS = 8;

  /** Boundary integers, including invalid and non-canonical ones. */
  private static final List<String> BOUNDARIES =
      List.of(
          "0",
          "1",
          "-1",
          "2",
          "-2",
          "7",
          "8",
          "63",
          "64",
          "127",
          "128",
          "255",
          "256",
          "-128",
          "-129",
          "32767",
          "32768",
          "65535",
          "65536",
          "2147483647",
          "2147483648",
          "-2147483648",
          "4294967295",
          "4294967296",
          "9223372036854775806",
          "9223372036854775807",
          "9223372036854775808",
          "-9223372036854775807",
          "-9223372036854775808",
          "-9223372036854775809",
          "99999999999999999999",
          "",
          "abc",
          "1.5",
          "007",
          "+5",
          " 5",
          "5 ",
          "-0",
          "0x10",
          "1e3");

  private static final List<String> FLOATS =
      List.of(
          "0", "-0", "1", "-1", "0.1", "-0.5", "3.14159", "1e10", "1e-10", "1e308", "-1e308", "inf",
          "-inf", "+inf", "nan", "1e400", "0x10", "", " 1", "1 ", "abc", "1.0", "5.0e3", ".5",
          "5.");

  private static final List<String> ODD_TIMES =
      List.of(
          "0",
          "-1",
          "-100",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775",
          "9223370000000000",
          "99999999999999999999",
          "4611686018427387904",
          "abc",
          "",
          "1.5");

  private final Random random;
  private final List<byte[]> keys = new ArrayList<>();

  public Draw(long seed) {
    this(seed, "");
  }

  /**
   * @param prefix the prefix of every key
   */
  public Draw(long seed, String prefix) {
    random = new Random(seed);
    for (int i = 0; i < KEYS - 2; i++) {
      keys.add(bytes(prefix + "k" + i));
    }
    keys.add(bytes(prefix + "\0\r\n\u00ff\u00c3"));
    keys.add(bytes(prefix + "{tag}" + "long".repeat(20)));
  }

  /** Encodes text with one byte per char. */
  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  public Random random() {
    return random;
  }

  /** A number from 0, below the bound. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** Returns true with a probability of {@code 1 / times}. */
  public boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  public <T> T pick(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }

  /** Returns a random key from the small shared set. */
  public byte[] key() {
    return pick(keys);
  }

  public List<byte[]> keys() {
    return List.copyOf(keys);
  }

  /** Returns an integer that is often a boundary value and sometimes invalid. */
  public byte[] integer() {
    return bytes(oneIn(2) ? pick(BOUNDARIES) : Integer.toString(below(200) - 100));
  }

  /** A decimal number from 0, below the bound. */
  public byte[] number(int bound) {
    return bytes(Integer.toString(below(bound)));
  }

  /** Returns an index between {@code -bound} and {@code bound}, or rarely one far outside. */
  public byte[] index(int bound) {
    return oneIn(20) ? integer() : bytes(Integer.toString(below(2 * bound + 1) - bound));
  }

  /** Returns a float that is often an edge case and sometimes invalid. */
  public byte[] floating() {
    return bytes(
        switch (below(6)) {
          case 0 -> pick(FLOATS);
          case 1 -> Double.toString(random.nextDouble() * 200 - 100);
          case 2 -> below(1_000_000) + "e" + (below(60) - 30);
          case 3 -> Long.toString(random.nextLong() % 1_000_000_000_000L);
          case 4 -> "0." + "3".repeat(1 + below(25));
          default -> Integer.toString(below(20) - 10);
        });
  }

  /**
   * Returns a TTL or timestamp that is far in the future, past or invalid, so that no key expires
   * during the test. Values rarely repeat, because comparing two equal TTLs depends on timing.
   */
  public byte[] timeToLive() {
    return bytes(oneIn(2) ? (100 + below(900)) + "000000" : pick(ODD_TIMES));
  }

  /** Returns a string value: text, a number, binary bytes, empty, or rarely several kilobytes. */
  public byte[] value() {
    return switch (below(8)) {
      case 0 -> integer();
      case 1 -> bytes("x".repeat(below(80)));
      case 2 -> bytes("ab".repeat(below(8)) + "c".repeat(below(3)));
      case 3 -> floating();
      case 4 -> binary(below(40));
      case 5 -> oneIn(10) ? binary(below(5000)) : bytes("");
      default -> bytes("v" + below(100));
    };
  }

  /** Returns random bytes, with a randomly chosen share of 1 bits. */
  public byte[] binary(int length) {
    byte[] bytes = new byte[length];
    switch (below(4)) {
      case 0 -> Arrays.fill(bytes, (byte) 0xff);
      case 1 -> {
        for (int i = below(4); i < length; i += 1 + below(20)) {
          bytes[i] = (byte) random.nextInt();
        }
      }
      default -> random.nextBytes(bytes);
    }
    return bytes;
  }

  /** Returns a member or field name, usually from a small set. */
  public byte[] member() {
    return oneIn(12) ? value() : bytes("m" + below(20));
  }
}
