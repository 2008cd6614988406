package io.vedette.auth.acl;

import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;

/** Reads command arguments as text for ACL checks. */
final class AclArguments {
  private AclArguments() {}

  /** Whether an argument equals this keyword, ignoring case. */
  static boolean is(CommandBatch batch, int command, int argument, String word) {
    return batch.length(command, argument) == word.length()
        && text(batch, command, argument).equalsIgnoreCase(word);
  }

  static String text(CommandBatch batch, int command, int argument) {
    return new String(
        batch.bytes(),
        batch.offset(command, argument),
        batch.length(command, argument),
        StandardCharsets.ISO_8859_1);
  }
}
