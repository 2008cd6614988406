package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.FunctionLibraries;
import io.vedette.store.keyspace.HashedBytes;
import io.vedette.store.script.LibraryHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the compiled function libraries of a shard copy. Their source code is stored in the
 * keyspace. Libraries that arrive from a file or a master are compiled on first use.
 */
final class FunctionRegistry {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final String ENGINE = "lua";

  private final RedisLibrary redis;
  private final ScriptWatchdog watch;
  private final FunctionLibraries data;
  private final Map<String, FunctionLibrary> libraries = new LinkedHashMap<>();
  private final Map<HashedBytes, FunctionLibrary.Function> functions = new HashMap<>();

  /** Null until there is a library. */
  private FunctionEnvironment world;

  private long version;

  FunctionRegistry(RedisLibrary redis, ScriptWatchdog watch, FunctionLibraries data) {
    this.redis = redis;
    this.watch = watch;
    this.data = data;
  }

  /** The function of this name, or null. */
  FunctionLibrary.Function find(byte[] bytes, int offset, int length) {
    follow();
    FunctionLibrary.Function found = functions.get(new HashedBytes(bytes, offset, length));
    return found != null
        ? found
        : functions.get(key(new String(bytes, offset, length, StandardCharsets.ISO_8859_1)));
  }

  LuaEnvironment world() {
    return world.world();
  }

  Collection<FunctionLibrary> libraries() {
    follow();
    return libraries.values();
  }

  int count() {
    follow();
    return functions.size();
  }

  /** Loads what is in the data and not here yet. */
  private void follow() {
    if (version == data.version()) {
      return;
    }
    libraries.clear();
    functions.clear();
    world = null;
    for (String name : data.names()) {
      try {
        add(compile(data.source(name)));
      } catch (CommandError e) {
        LOG.error("Function library {} cannot be loaded: {}", name, e.getMessage());
      }
    }
    counted();
  }

  private void counted() {
    version = data.version();
    data.functions(functions.size());
  }

  private FunctionLibrary compile(byte[] source) {
    LibraryHeader header = LibraryHeader.of(source);
    LibraryHeader.checkName(header.name());
    if (!header.engine().equalsIgnoreCase(ENGINE)) {
      throw new CommandError("ERR Engine '" + header.engine() + "' not found");
    }
    if (world == null) {
      world = new FunctionEnvironment(redis, watch);
    }
    watch.onLoadStarted();
    try {
      return world.load(source, header);
    } finally {
      watch.onLoadFinished();
    }
  }

  private void add(FunctionLibrary library) {
    libraries.put(library.name(), library);
    library.functions().values().forEach(f -> functions.put(key(f.name()), f));
  }

  private void remove(FunctionLibrary library) {
    libraries.remove(library.name());
    library.functions().keySet().forEach(name -> functions.remove(key(name)));
  }

  /** Names that differ in the case of letters are one. */
  private static HashedBytes key(String name) {
    return new HashedBytes(name.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Loads a library; the answer is its name. */
  String load(byte[] source, boolean replace) {
    follow();
    LibraryHeader header = LibraryHeader.of(source);
    if (libraries.containsKey(header.name()) && !replace) {
      throw new CommandError("ERR Library '" + header.name() + "' already exists");
    }
    join(List.of(compile(source)), true);
    return header.name();
  }

  /** Adds libraries, all or none. */
  void restore(List<byte[]> sources, boolean flush, boolean replace) {
    follow();
    List<FunctionLibrary> loaded = new ArrayList<>();
    for (byte[] source : sources) {
      FunctionLibrary library = compile(source);
      if (loaded.stream().anyMatch(other -> other.name().equals(library.name()))) {
        throw new CommandError("ERR Library " + library.name() + " already exists");
      }
      loaded.add(library);
    }
    if (flush) {
      clear();
    }
    join(loaded, replace);
  }

  private void join(List<FunctionLibrary> loaded, boolean replace) {
    List<FunctionLibrary> replaced = new ArrayList<>();
    for (FunctionLibrary library : loaded) {
      FunctionLibrary before = libraries.get(library.name());
      if (before != null && !replace) {
        throw new CommandError("ERR Library " + library.name() + " already exists");
      }
      if (before != null) {
        replaced.add(before);
      }
    }
    replaced.forEach(this::remove);
    for (FunctionLibrary library : loaded) {
      for (String name : library.functions().keySet()) {
        if (functions.containsKey(key(name))) {
          replaced.forEach(this::add);
          throw new CommandError("ERR Function " + name + " already exists");
        }
      }
    }
    for (FunctionLibrary library : loaded) {
      add(library);
      data.put(library.name(), library.source());
    }
    counted();
  }

  /** Removes a library; says whether it was there. */
  boolean delete(String name) {
    follow();
    FunctionLibrary library = libraries.get(name);
    if (library == null) {
      return false;
    }
    remove(library);
    data.remove(name);
    counted();
    return true;
  }

  void clear() {
    libraries.clear();
    functions.clear();
    world = null;
    data.clear();
    counted();
  }
}
