package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** Encodes and decodes the payload of FUNCTION DUMP and FUNCTION RESTORE. */
public final class FunctionPayload {
  private FunctionPayload() {}

  /** Encodes the source code of function libraries. */
  public static byte[] of(Collection<byte[]> sources) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(SynchronousDraftSink.ofValue(bytes::write), true);
    sources.forEach(out::writeFunction);
    out.flush();
    return DumpPayload.withFooter(bytes.toByteArray(), RdbFormat.WRITTEN_VERSION);
  }

  /**
   * The sources in an {@linkplain DumpPayload#isIntact intact} payload.
   *
   * @throws RdbException if it holds anything else
   */
  public static List<byte[]> read(byte[] bytes, int offset, int length) throws RdbException {
    RdbInput in = new RdbInput(bytes, offset, length - DumpPayload.FOOTER_BYTES);
    List<byte[]> sources = new ArrayList<>();
    Slice source = new Slice();
    try {
      while (in.position() < in.limit()) {
        int type = in.byte1();
        if (type != RdbFormat.OPCODE_FUNCTION) {
          String reason = RdbFormat.describeType(type) + " is not supported";
          throw new RdbException(
              DumpPayload.errorText("given type is not a function", reason, bytes, offset, length));
        }
        in.string(source);
        sources.add(
            Arrays.copyOfRange(source.bytes(), source.offset(), source.offset() + source.length()));
      }
    } catch (RdbInput.Underflow e) {
      throw new RdbException("failed loading the given functions payload");
    }
    return sources;
  }
}
