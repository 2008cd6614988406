package io.vedette.tests.simulation.world;

import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyScanner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Splits the bytes of one connection into complete RESP replies. */
public final class ReplyReader {
  private final ReplyScanner scanner = new ReplyScanner();
  private byte[] partial = new byte[0];

  /** Returns the replies that these bytes complete. */
  public List<byte[]> read(byte[] bytes) {
    byte[] input = Arrays.copyOf(partial, partial.length + bytes.length);
    System.arraycopy(bytes, 0, input, partial.length, bytes.length);
    List<byte[]> replies = new ArrayList<>();
    int start = 0;
    while (start < input.length) {
      int end = scan(input, start);
      if (end == ReplyScanner.INCOMPLETE) {
        scanner.reset();
        break;
      }
      replies.add(Arrays.copyOfRange(input, start, end));
      start = end;
    }
    partial = Arrays.copyOfRange(input, start, input.length);
    return replies;
  }

  private int scan(byte[] input, int start) {
    try {
      return scanner.scan(input, start, input.length);
    } catch (ProtocolException e) {
      throw new IllegalStateException("A process sent a malformed reply", e);
    }
  }
}
