package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import java.util.ArrayList;
import java.util.List;

/** The Lua {@code cmsgpack} library. */
final class MessagePackLibrary {
  private MessagePackLibrary() {}

  static void install(LuaTable globals) {
    LuaTable library = new LuaTable();
    globals.set("cmsgpack", library);
    library.set("_NAME", LuaString.of("cmsgpack"));
    library.set("_VERSION", LuaString.of("lua-cmsgpack 0.4.0"));
    library.set("_COPYRIGHT", LuaString.of("Copyright (C) 2012, Salvatore Sanfilippo"));
    library.set("_DESCRIPTION", LuaString.of("MessagePack C implementation for Lua"));
    BaseLibrary.add(library, "pack", MessagePackLibrary::pack);
    BaseLibrary.add(library, "unpack", args -> unpack(args, 0, 0));
    BaseLibrary.add(library, "unpack_one", args -> unpack(args, 1, Arguments.integer(args, 1, 0)));
    BaseLibrary.add(
        library,
        "unpack_limit",
        args -> unpack(args, Arguments.integer(args, 1), Arguments.integer(args, 2, 0)));
  }

  private static Object pack(Object[] args) {
    if (args.length == 0) {
      throw Arguments.bad(-1, "MessagePack pack needs input.");
    }
    MessagePackWriter writer = new MessagePackWriter();
    for (Object value : args) {
      writer.write(value, 0);
    }
    return writer.toLuaString();
  }

  /** Unpacks values. With a limit or an offset, the first result is the next offset. */
  private static Object unpack(Object[] args, int limit, int offset) {
    LuaString data = Arguments.string(args, 0);
    boolean wantsAll = limit == 0 && offset == 0;
    if (limit < 0 || offset < 0) {
      throw LuaError.here(
          "Invalid request to unpack with offset of "
              + offset
              + " and limit of "
              + data.length()
              + ".");
    }
    if (offset > data.length()) {
      throw LuaError.here(
          "Start offset " + offset + " greater than input length " + data.length() + ".");
    }
    MessagePackReader reader = new MessagePackReader(data, offset);
    List<Object> values = new ArrayList<>();
    while (reader.at() < data.length() && (wantsAll || values.size() < limit)) {
      values.add(reader.read(0));
    }
    if (!wantsAll) {
      values.addFirst(reader.at() == data.length() ? -1.0 : (double) reader.at());
    }
    return values.toArray();
  }
}
