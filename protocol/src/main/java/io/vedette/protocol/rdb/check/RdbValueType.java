package io.vedette.protocol.rdb.check;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.stream.StreamReader;
import java.util.function.Supplier;

/** The RDB value types other than strings, numbered as by {@link RdbDialect#type}. */
public enum RdbValueType {
  LIST(1, ValueChecks::strings),
  SET(2, ValueChecks::strings),
  ZSET(3, ValueChecks::textScores),
  HASH(4, ValueChecks::pairs),
  ZSET_2(5, ValueChecks::binaryScores),
  MODULE_2(7, () -> ValueChecks::module),
  HASH_ZIPMAP(9, () -> ValueChecks::zipmap),
  LIST_ZIPLIST(10, () -> ValueChecks::ziplist),
  SET_INTSET(11, () -> ValueChecks::intset),
  ZSET_ZIPLIST(12, () -> ValueChecks::ziplistPairs),
  HASH_ZIPLIST(13, () -> ValueChecks::ziplistPairs),
  LIST_QUICKLIST(14, ValueChecks::ziplists),
  STREAM_LISTPACKS(15, () -> new StreamReader(15, new StreamCheck())),
  HASH_LISTPACK(16, () -> ValueChecks::listpackPairs),
  ZSET_LISTPACK(17, () -> ValueChecks::listpackPairs),
  LIST_QUICKLIST_2(18, ValueChecks::quicklistNodes),
  STREAM_LISTPACKS_2(19, () -> new StreamReader(19, new StreamCheck())),
  SET_LISTPACK(20, () -> ValueChecks::listpack),
  STREAM_LISTPACKS_3(21, () -> new StreamReader(21, new StreamCheck())),
  HASH_METADATA_EARLY(22, () -> ValueChecks.hashFields(22)),
  HASH_LISTPACK_EX_EARLY(23, () -> ValueChecks.hashFields(23)),
  HASH_METADATA(24, () -> ValueChecks.hashFields(24)),
  HASH_LISTPACK_EX(25, () -> ValueChecks.hashFields(25)),
  STREAM_LISTPACKS_4(26, () -> new StreamReader(26, new StreamCheck())),
  STREAM_LISTPACKS_5(27, () -> new StreamReader(27, new StreamCheck())),
  VALKEY_HASH(RdbDialect.VALKEY_HASH, () -> ValueChecks.hashFields(RdbDialect.VALKEY_HASH));

  private final int typeByte;
  private final Supplier<RdbDecoder> check;

  RdbValueType(int typeByte, Supplier<RdbDecoder> check) {
    this.typeByte = typeByte;
    this.check = check;
  }

  /** The type of a type byte; null if there is none. */
  public static RdbValueType of(int typeByte) {
    for (RdbValueType type : values()) {
      if (type.typeByte == typeByte) {
        return type;
      }
    }
    return null;
  }

  /** Returns a decoder that only validates a value and returns its element count. */
  public RdbDecoder check() {
    return check.get();
  }
}
