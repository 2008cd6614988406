package io.vedette.protocol.rdb.packed;

import io.vedette.protocol.rdb.error.RdbException;

/** Receives the entries of a compact encoding, such as a listpack, in order. */
public interface PackedVisitor {
  /** Ignores all entries. */
  PackedVisitor NONE =
      new PackedVisitor() {
        @Override
        public void string(byte[] bytes, int offset, int length) {
          // Only the structure is validated.
        }

        @Override
        public void integer(long value) {
          // Only the structure is validated.
        }
      };

  /** Receives a string entry. The bytes are valid only during the call. */
  void string(byte[] bytes, int offset, int length) throws RdbException;

  /** Receives an integer entry, which represents its canonical decimal string. */
  void integer(long value) throws RdbException;
}
