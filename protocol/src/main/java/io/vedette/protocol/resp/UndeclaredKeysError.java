package io.vedette.protocol.resp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Encodes and parses the error that a shard returns to a proxy when a script accesses undeclared
 * keys on other shards. It consists of the error prefix, the keys in hexadecimal and a
 * human-readable message. The error means that nothing was executed.
 */
public final class UndeclaredKeysError {
  private static final HexFormat HEX = HexFormat.of();
  private static final char BETWEEN = ',';

  private UndeclaredKeysError() {}

  /** Returns the refusal that lists these keys. */
  public static Refusal of(ErrorCode code, Collection<byte[]> keys) {
    String listed = keys.stream().map(HEX::formatHex).collect(Collectors.joining("" + BETWEEN));
    return Refusal.of(code, listed + " " + ProxyCommands.FOREIGN_KEY);
  }

  /** Parses the keys from an error, which must include its prefix. */
  public static List<byte[]> in(byte[] bytes, int from, int to) {
    String[] words =
        new String(Arrays.copyOfRange(bytes, from, to), StandardCharsets.ISO_8859_1).split(" ", 3);
    List<byte[]> keys = new ArrayList<>();
    for (String key : words[1].split("" + BETWEEN, -1)) {
      keys.add(HEX.parseHex(key));
    }
    return keys;
  }
}
