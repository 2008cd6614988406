package io.vedette.node.part.script;

import io.vedette.lua.LuaWorld;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.HashedBytes;
import io.vedette.store.keyspace.Libraries;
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
 * The functions of a copy, made from the libraries' sources, which are its data. When these came by
 * another way than through here, from a file or a master, they are loaded as soon as somebody asks.
 */
final class Functions {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final String ENGINE = "lua";

  private final RedisLibrary redis;
  private final ScriptWatch watch;
  private final Libraries data;
  private final Map<String, Library> libraries = new LinkedHashMap<>();
  private final Map<HashedBytes, Library.Function> functions = new HashMap<>();

  /** Null until there is a library. */
  private FunctionWorld world;

  private long version;

  Functions(RedisLibrary redis, ScriptWatch watch, Libraries data) {
    this.redis = redis;
    this.watch = watch;
    this.data = data;
  }

  /** The function of this name, or null. */
  Library.Function find(byte[] bytes, int offset, int length) {
    follow();
    Library.Function found = functions.get(new HashedBytes(bytes, offset, length));
    return found != null
        ? found
        : functions.get(key(new String(bytes, offset, length, StandardCharsets.ISO_8859_1)));
  }

  LuaWorld world() {
    return world.world();
  }

  Collection<Library> libraries() {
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

  private Library compile(byte[] source) {
    LibraryHeader header = LibraryHeader.of(source);
    LibraryHeader.checkName(header.name());
    if (!header.engine().equalsIgnoreCase(ENGINE)) {
      throw new CommandError("ERR Engine '" + header.engine() + "' not found");
    }
    if (world == null) {
      world = new FunctionWorld(redis, watch);
    }
    watch.loadingBegins();
    try {
      return world.load(source, header);
    } finally {
      watch.loadingEnds();
    }
  }

  private void add(Library library) {
    libraries.put(library.name(), library);
    library.functions().values().forEach(f -> functions.put(key(f.name()), f));
  }

  private void remove(Library library) {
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
    List<Library> loaded = new ArrayList<>();
    for (byte[] source : sources) {
      Library library = compile(source);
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

  private void join(List<Library> loaded, boolean replace) {
    List<Library> replaced = new ArrayList<>();
    for (Library library : loaded) {
      Library before = libraries.get(library.name());
      if (before != null && !replace) {
        throw new CommandError("ERR Library " + library.name() + " already exists");
      }
      if (before != null) {
        replaced.add(before);
      }
    }
    replaced.forEach(this::remove);
    for (Library library : loaded) {
      for (String name : library.functions().keySet()) {
        if (functions.containsKey(key(name))) {
          replaced.forEach(this::add);
          throw new CommandError("ERR Function " + name + " already exists");
        }
      }
    }
    for (Library library : loaded) {
      add(library);
      data.put(library.name(), library.source());
    }
    counted();
  }

  /** Removes a library; says whether it was there. */
  boolean delete(String name) {
    follow();
    Library library = libraries.get(name);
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
