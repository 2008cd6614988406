package io.vedette.node.proxy.upstream.wait;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces the ID {@code +} in a blocked XREAD that the proxy resends. That ID selects the last
 * entry, so it would skip the other entries that were added while the command moved.
 */
public final class LastEntryId {
  /** The replacement. The command blocks only on an empty stream, so every entry is new. */
  public static final String PINNED = "0-0";

  private LastEntryId() {}

  public static boolean is(byte[] id) {
    return id.length == 1 && id[0] == '+';
  }

  /** Returns the request of a blocked command with these IDs replaced, if it is an XREAD. */
  static byte[] pinIn(byte[] request) {
    CommandBatch commands = BufferedRequest.parse(request, 0, request.length, -1);
    int last = commands.size() - 1;
    if (!isKeyword(commands, last, 0, "XREAD")) {
      return request;
    }
    int firstKey = 1;
    while (!isKeyword(commands, last, firstKey - 1, "STREAMS")) {
      firstKey++;
    }
    int end = commands.argumentCount(last);
    Map<Integer, String> pinned = new HashMap<>();
    for (int id = (firstKey + end) / 2; id < end; id++) {
      if (is(commands.copy(last, id, Integer.MAX_VALUE))) {
        pinned.put(id, PINNED);
      }
    }
    return BufferedRequest.replaceArguments(commands, pinned);
  }

  private static boolean isKeyword(CommandBatch commands, int command, int at, String keyword) {
    byte[] argument = commands.copy(command, at, Integer.MAX_VALUE);
    return keyword.equalsIgnoreCase(new String(argument, StandardCharsets.ISO_8859_1));
  }
}
