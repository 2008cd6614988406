package io.vedette.store.type;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.store.command.Commands;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.type.bitmap.BitmapCommands;
import io.vedette.store.type.dump.DumpCommands;
import io.vedette.store.type.geo.GeoCommands;
import io.vedette.store.type.hash.HashCommands;
import io.vedette.store.type.hash.HashRdb;
import io.vedette.store.type.hash.HashValue;
import io.vedette.store.type.hyperloglog.HyperLogLogCommands;
import io.vedette.store.type.list.ListCommands;
import io.vedette.store.type.list.ListRdb;
import io.vedette.store.type.list.ListValue;
import io.vedette.store.type.set.SetCommands;
import io.vedette.store.type.set.SetRdb;
import io.vedette.store.type.set.SetValue;
import io.vedette.store.type.sort.SortCommands;
import io.vedette.store.type.stream.StreamRdb;
import io.vedette.store.type.stream.command.StreamCommands;
import io.vedette.store.type.string.StringCommands;
import io.vedette.store.type.zset.ZSetCommands;
import io.vedette.store.type.zset.ZSetRdb;
import io.vedette.store.type.zset.ZSetValue;

/**
 * The registry of all data types: their commands, their storage in entries, and their RDB readers.
 */
public final class Types {
  private Types() {}

  /** Adds the commands of every type. */
  public static void register(Commands commands) {
    commands
        .registerLazily(CommandCategory.STRING, StringCommands::register)
        .registerLazily(CommandCategory.HASH, HashCommands::register)
        .registerLazily(CommandCategory.SET, SetCommands::register)
        .registerLazily(CommandCategory.LIST, ListCommands::register)
        .registerLazily(CommandCategory.SORTEDSET, ZSetCommands::register)
        .registerLazily(CommandCategory.STREAM, StreamCommands::register)
        .registerLazily(CommandCategory.BITMAP, BitmapCommands::register)
        .registerLazily(CommandCategory.HYPERLOGLOG, HyperLogLogCommands::register)
        .registerLazily(CommandCategory.GEO, GeoCommands::register)
        .registerLazily(CommandCategory.LIST, SortCommands::register)
        .registerLazily(
            CommandCategory.KEYSPACE,
            all -> DumpCommands.register(all, Types::value, Types::decoder));
  }

  /** Returns an entry's value object or packed view. The entry must not be a packed string. */
  public static Value value(Object entry) {
    if (entry instanceof ObjectEntry object) {
      return object.value();
    }
    byte[] packed = (byte[]) entry;
    return switch (PackedEntry.form(packed).type()) {
      case HASH -> HashValue.KIND.of(packed);
      case SET -> SetValue.KIND.of(packed);
      case LIST -> ListValue.KIND.of(packed);
      case ZSET -> ZSetValue.KIND.of(packed);
      default ->
          throw new IllegalArgumentException("not a collection: " + PackedEntry.form(packed));
    };
  }

  /**
   * Returns the decoder for an RDB type; null if the type is unsupported.
   *
   * @param type any type byte except that of strings
   * @param limits the size limits for packed encodings
   */
  public static RdbDecoder decoder(int type, PackedLimits limits) {
    RdbDecoder found = HashRdb.decoder(type, limits);
    found = found != null ? found : SetRdb.decoder(type, limits);
    found = found != null ? found : ListRdb.decoder(type, limits);
    found = found != null ? found : ZSetRdb.decoder(type, limits);
    return found != null ? found : StreamRdb.decoder(type);
  }
}
