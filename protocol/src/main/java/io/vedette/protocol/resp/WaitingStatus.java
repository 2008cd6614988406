package io.vedette.protocol.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the status with which a shard tells a proxy that a command has blocked: {@link
 * ProxyCommands#WAITING}, then the index and value of each <i>pinned</i> argument.
 *
 * <p>A shard pins an argument whose meaning depends on when the command runs, such as the {@code $}
 * of XREAD. The proxy uses the pinned value when it moves the command to another master.
 */
public final class WaitingStatus {
  private static final int PLAIN_BYTES = "+\r\n".length() + ProxyCommands.WAITING.length();

  private WaitingStatus() {}

  /**
   * Returns the status for a command.
   *
   * @param pinned the command with its pinned values, which contain no white space; null for none
   */
  public static String of(CommandBatch batch, int command, List<byte[]> pinned) {
    if (pinned == null) {
      return ProxyCommands.WAITING;
    }
    StringBuilder status = new StringBuilder(ProxyCommands.WAITING);
    for (int i = 0; i < pinned.size(); i++) {
      if (!Arrays.equals(pinned.get(i), batch.copy(command, i, Integer.MAX_VALUE))) {
        status.append(' ').append(i).append(' ');
        status.append(new String(pinned.get(i), StandardCharsets.US_ASCII));
      }
    }
    return status.toString();
  }

  /** Returns the pinned arguments in a complete status reply, by index. */
  public static Map<Integer, String> pinnedArguments(byte[] bytes, int from, int to) {
    if (to - from <= PLAIN_BYTES) {
      return Map.of();
    }
    String status = new String(bytes, from, to - from, StandardCharsets.US_ASCII);
    String[] words = status.strip().split(" ");
    Map<Integer, String> pinned = new HashMap<>();
    for (int i = 1; i + 1 < words.length; i += 2) {
      pinned.put(Integer.parseInt(words[i]), words[i + 1]);
    }
    return pinned;
  }
}
