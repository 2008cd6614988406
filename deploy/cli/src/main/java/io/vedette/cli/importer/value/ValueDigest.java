package io.vedette.cli.importer.value;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.rdb.Crc64;
import io.vedette.protocol.rdb.error.RdbException;
import java.util.Arrays;
import java.util.List;

/**
 * Determines whether two values are equal, regardless of their encoding.
 *
 * @param includesStreamMetadata whether the groups and counters of streams count. They are equal to
 *     the millisecond only if one value was copied from the other, not if it was replicated
 */
public record ValueDigest(boolean includesStreamMetadata) {

  public boolean areEqual(DumpedKey one, DumpedKey other) {
    if (one.content() instanceof DumpedKey.Text(byte[] a)
        && other.content() instanceof DumpedKey.Text(byte[] b)) {
      return Arrays.equals(a, b);
    }
    if (one.content() instanceof DumpedKey.Payload(byte[] a)
        && other.content() instanceof DumpedKey.Payload(byte[] b)
        && Arrays.equals(a, b)) {
      return true;
    }
    try {
      return one.exists() == other.exists() && digest(one) == digest(other);
    } catch (RdbException _) {
      // A payload that cannot be decoded is equal only to itself.
      return false;
    }
  }

  /** Sums the hashes of the value's commands, so their order counts only for lists. */
  private long digest(DumpedKey value) throws RdbException {
    long[] sum = new long[1];
    value.emit(
        new ValueCommands(
            value.key(),
            command -> {
              if (includesStreamMetadata || !isStreamMetadata(command)) {
                sum[0] += hash(command.getFirst().equals("RPUSH") ? sum[0] : 0, command);
              }
            }));
    return sum[0];
  }

  private static boolean isStreamMetadata(List<String> command) {
    return command.getFirst().equals("XADD")
        ? !Character.isDigit(command.get(2).charAt(0))
        : command.getFirst().startsWith("X");
  }

  private static long hash(long seed, List<String> command) {
    long hash = seed;
    for (String argument : command) {
      hash = Crc64.update(hash + argument.length(), Latin1.bytes(argument), 0, argument.length());
      // A CRC alone is linear, so differences between elements could cancel out in the sum.
      hash = (hash ^ hash >>> 32) * 0x9e3779b97f4a7c15L;
    }
    return hash;
  }
}
