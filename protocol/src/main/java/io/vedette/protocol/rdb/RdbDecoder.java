package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;

/**
 * Decodes the RDB values of one type. If a value's bytes have not all arrived, the decoder is
 * called again from the start of the value, so it must modify nothing except the value that it
 * builds.
 *
 * <p>A decoder for values that can span many reads sets {@linkplain RdbInput#mark marks} between
 * elements and remembers its progress. It then resumes from the last mark, so no bytes are read
 * twice or kept. The visitor supplies a new instance of such a decoder for each value.
 */
@FunctionalInterface
public interface RdbDecoder {
  /** Reads one value, whose key has been read already. */
  Object decode(RdbInput in) throws RdbException, RdbInput.Underflow;
}
