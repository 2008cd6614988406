package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntConsumer;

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

  /** Returns the sources in a trusted payload. */
  public static List<byte[]> read(byte[] bytes, int offset, int length) throws RdbException {
    return read(bytes, offset, length, _ -> {});
  }

  /**
   * The sources in an {@linkplain DumpPayload#isIntact intact} payload.
   *
   * @param beforeExpansion receives the size of each compressed source before it is allocated
   * @throws RdbException if it holds anything else
   */
  public static List<byte[]> read(byte[] bytes, int offset, int length, IntConsumer beforeExpansion)
      throws RdbException {
    RdbInput in = new RdbInput(bytes, offset, length - DumpPayload.FOOTER_BYTES);
    in.beforeExpansion(beforeExpansion);
    List<byte[]> sources = new ArrayList<>();
    try {
      while (in.position() < in.limit()) {
        int type = in.byte1();
        if (type != RdbFormat.OPCODE_FUNCTION) {
          String reason = RdbFormat.describeType(type) + " is not supported";
          throw new RdbException(
              DumpPayload.errorText("given type is not a function", reason, bytes, offset, length));
        }
        sources.add(in.string());
      }
    } catch (RdbInput.Underflow e) {
      throw new RdbException("failed loading the given functions payload");
    }
    return sources;
  }
}
