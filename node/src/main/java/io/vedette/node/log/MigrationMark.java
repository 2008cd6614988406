package io.vedette.node.log;

import io.vedette.protocol.resp.CommandText;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/**
 * Marks the preceding bytes of a replication stream as written by a slot migration, and not by a
 * client. The mark is an argument of {@code REPLCONF capa}, which replicas and Redis ignore.
 */
public final class MigrationMark {
  private static final String PREFIX = "vedette-migrated:";
  private static final int MAX_DIGITS = 18;

  private MigrationMark() {}

  /** Marks the bytes since this offset, if there are any. */
  public static void append(ReplicationLog log, long startOffset) {
    if (log.offset() > startOffset) {
      byte[] mark = CommandText.of("REPLCONF", "capa", PREFIX + (log.offset() - startOffset));
      log.appendRaw(mark, 0, mark.length);
    }
  }

  /** Returns the number of marked bytes, if the argument is a mark. */
  public static OptionalLong markedBytes(byte[] argument) {
    String text =
        argument.length > PREFIX.length() + MAX_DIGITS
            ? ""
            : new String(argument, StandardCharsets.US_ASCII);
    return text.startsWith(PREFIX)
        ? OptionalLong.of(Long.parseLong(text.substring(PREFIX.length())))
        : OptionalLong.empty();
  }
}
