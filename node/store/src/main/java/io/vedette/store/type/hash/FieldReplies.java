package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.layout.SplitBytes;

/**
 * Writes visited fields to a reply. It reads a large value only if the reply includes it.
 *
 * @param filter is called once for each visited field
 */
record FieldReplies(ReplyBuffer reply, Form form, Filter filter) implements HashValue.PairVisitor {
  /** The reply elements for one field. */
  enum Form {
    NAME,
    VALUE,
    NAME_AND_VALUE,
    /** An array of the name and the value. */
    PAIR
  }

  /** Selects fields by name. */
  @FunctionalInterface
  interface Filter {
    boolean includes(byte[] field, int offset, int length);
  }

  /** Writes every visited field. */
  FieldReplies(ReplyBuffer reply, Form form) {
    this(reply, form, (_, _, _) -> true);
  }

  @Override
  public void pair(
      byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength) {
    if (begin(field, offset, length)) {
      reply.bulk(value, valueOffset, valueLength);
    }
  }

  @Override
  public void largePair(byte[] field, int offset, int length, SplitBytes value) {
    if (begin(field, offset, length)) {
      value.reply(reply);
    }
  }

  /** Writes everything before a field's value; returns whether the value must follow. */
  private boolean begin(byte[] field, int offset, int length) {
    if (!filter.includes(field, offset, length)) {
      return false;
    }
    if (form == Form.PAIR) {
      reply.array(2);
    }
    if (form != Form.VALUE) {
      reply.bulk(field, offset, length);
    }
    return form != Form.NAME;
  }
}
