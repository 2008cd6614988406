package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.resp.Decimal;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the hashes of Redis 8.10 that share their field names in a template, and converts them to
 * the plain encoding of a count and pairs.
 *
 * <p>A file defines its templates before the keys, and a hash refers to one by its ID. A DUMP
 * payload contains the names instead. The values are strings, or a listpack that starts with the
 * template's ID.
 */
final class HashTemplates {
  /** The type of the converted hashes. */
  static final int PLAIN_TYPE = 4;

  private static final int LISTPACK_WITH_NAMES = 29;
  private static final int STRINGS_WITH_NAMES = 31;
  private static final int STRINGS_WITH_ID = 32;

  private static final int NAMES_IN_LISTPACK = 0;
  private static final int NAMES_AS_STRINGS = 1;

  private final Map<Long, List<byte[]>> namesById = new HashMap<>();

  /** Whether a type, as {@link RdbDialect#type} returns it, is that of a hash with a template. */
  static boolean reads(int type) {
    return type >= LISTPACK_WITH_NAMES && type <= STRINGS_WITH_ID;
  }

  /** Reads the definition of a template. */
  void define(RdbInput in) throws RdbException, RdbInput.Underflow {
    long id = in.length();
    namesById.put(id, strings(in, in.length()));
  }

  /** Reads a hash, and returns it in the plain encoding, starting with the type byte. */
  byte[] convert(int type, RdbInput in) throws RdbException, RdbInput.Underflow {
    List<byte[]> names =
        type == LISTPACK_WITH_NAMES || type == STRINGS_WITH_NAMES ? names(in) : null;
    List<byte[]> values;
    if (type == STRINGS_WITH_NAMES || type == STRINGS_WITH_ID) {
      names = names != null ? names : template(in.length());
      values = strings(in, names.size());
    } else {
      values = listpack(in);
      byte[] id = values.isEmpty() ? new byte[0] : values.removeFirst();
      if (!Decimal.isLong(id, 0, id.length)) {
        throw new RdbException("Hash does not start with a template ID");
      }
      names = names != null ? names : template(Decimal.parse(id, 0, id.length));
    }
    if (values.size() != names.size()) {
      throw new RdbException(
          "Hash has " + values.size() + " values for " + names.size() + " field names");
    }
    return plain(names, values);
  }

  /** Decodes the result of {@link #convert}. */
  static Object decode(byte[] plain, RdbDecoder decoder) throws RdbException {
    try {
      return decoder.decode(new RdbInput(plain, 1, plain.length - 1));
    } catch (RdbInput.Underflow e) {
      throw new IllegalStateException("a converted hash is complete", e);
    }
  }

  private static byte[] plain(List<byte[]> names, List<byte[]> values) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(PLAIN_TYPE);
    writeLength(bytes, names.size());
    for (int i = 0; i < names.size(); i++) {
      for (byte[] text : List.of(names.get(i), values.get(i))) {
        writeLength(bytes, text.length);
        bytes.writeBytes(text);
      }
    }
    return bytes.toByteArray();
  }

  private static void writeLength(ByteArrayOutputStream out, int length) {
    out.write(RdbFormat.LENGTH_32_BITS_MARK);
    for (int shift = Integer.SIZE - 8; shift >= 0; shift -= 8) {
      out.write(length >>> shift);
    }
  }

  private List<byte[]> template(long id) throws RdbException {
    List<byte[]> names = namesById.get(id);
    if (names == null) {
      throw new RdbException("Hash refers to the unknown template " + id);
    }
    return names;
  }

  private static List<byte[]> names(RdbInput in) throws RdbException, RdbInput.Underflow {
    long format = in.length();
    if (format != NAMES_IN_LISTPACK && format != NAMES_AS_STRINGS) {
      throw new RdbException("Hash has field names of the unknown format " + format);
    }
    return format == NAMES_IN_LISTPACK ? listpack(in) : strings(in, in.length());
  }

  private static List<byte[]> strings(RdbInput in, long count)
      throws RdbException, RdbInput.Underflow {
    List<byte[]> strings = new ArrayList<>();
    while (strings.size() < count) {
      strings.add(in.string());
    }
    return strings;
  }

  private static List<byte[]> listpack(RdbInput in) throws RdbException, RdbInput.Underflow {
    byte[] listpack = in.string();
    List<byte[]> items = new ArrayList<>();
    Listpack.read(
        listpack,
        0,
        listpack.length,
        new PackedVisitor() {
          @Override
          public void string(byte[] bytes, int offset, int length) {
            items.add(Arrays.copyOfRange(bytes, offset, offset + length));
          }

          @Override
          public void integer(long value) {
            items.add(Long.toString(value).getBytes(StandardCharsets.US_ASCII));
          }
        });
    return items;
  }
}
