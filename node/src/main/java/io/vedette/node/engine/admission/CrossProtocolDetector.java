package io.vedette.node.engine.admission;

import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;

/**
 * Detects cross-protocol scripting attacks, in which a web page makes a browser send an HTTP
 * request with commands in its body to an internal port. A {@code POST} or {@code Host:} command
 * closes the connection.
 */
public final class CrossProtocolDetector {
  private static final byte[] POST = "post".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HOST = "host:".getBytes(StandardCharsets.US_ASCII);

  private CrossProtocolDetector() {}

  public static boolean isSuspected(CommandBatch batch, int command) {
    return is(POST, batch, command) || is(HOST, batch, command);
  }

  private static boolean is(byte[] word, CommandBatch batch, int command) {
    if (batch.length(command, 0) != word.length) {
      return false;
    }
    int at = batch.offset(command, 0);
    for (int i = 0; i < word.length; i++) {
      byte b = batch.bytes()[at + i];
      if ((b >= 'A' && b <= 'Z' ? b + 32 : b) != word[i]) {
        return false;
      }
    }
    return true;
  }
}
