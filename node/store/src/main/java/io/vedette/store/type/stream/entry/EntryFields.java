package io.vedette.store.type.stream.entry;

/** The alternating fields and values of a new entry, in one array. */
public interface EntryFields {
  EntryFields NONE =
      new EntryFields() {
        @Override
        public int count() {
          return 0;
        }

        @Override
        public byte[] bytes() {
          return new byte[0];
        }

        @Override
        public int offset(int index) {
          throw new IndexOutOfBoundsException(index);
        }

        @Override
        public int length(int index) {
          throw new IndexOutOfBoundsException(index);
        }
      };

  /** Returns the number of field-value pairs. */
  int count();

  byte[] bytes();

  /** Returns the offset of a field (even index) or a value (odd index). */
  int offset(int index);

  int length(int index);
}
