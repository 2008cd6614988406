package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.DroppedData;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.keyspace.scripts.FunctionLibraries;
import io.vedette.store.script.LibraryHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Holds the compiled function libraries of a shard copy. Their source code is stored in the
 * keyspace. A library from a snapshot or a file that does not compile is reported. Its source is
 * kept, so it is still saved and dumped, and can be replaced or deleted.
 */
final class FunctionRegistry {
  private static final String ENGINE = "lua";
  private static final int MAX_IDLE_INSTANCES = 64;

  private final RedisLibrary redis;
  private final ScriptWatchdog watch;
  private final Keyspace keyspace;
  private final FunctionLibraries data;
  private final DroppedData dropped;
  private final Map<String, FunctionLibrary> libraries = new LinkedHashMap<>();
  private final Map<HashedBytes, FunctionLibrary.Function> functions = new HashMap<>();

  /** Null until there is a library. */
  private FunctionEnvironment world;

  private long version;

  /** Further instances of each library, by its source, that no call is using. */
  private Map<byte[], ArrayDeque<FunctionLibrary>> idleInstances = new IdentityHashMap<>();

  FunctionRegistry(RedisLibrary redis, ScriptWatchdog watch, Keyspace keyspace) {
    this.redis = redis;
    this.watch = watch;
    this.keyspace = keyspace;
    this.data = keyspace.libraries();
    this.dropped = keyspace.dropped();
  }

  /** The function of this name, or null. */
  FunctionLibrary.Function find(byte[] bytes, int offset, int length) {
    beginRead();
    FunctionLibrary.Function found = functions.get(new HashedBytes(bytes, offset, length));
    return found != null
        ? found
        : functions.get(key(new String(bytes, offset, length, StandardCharsets.ISO_8859_1)));
  }

  /**
   * Calls a function in an instance of its library that no other call is using. A call that can be
   * suspended needs its own instance, because it may keep its state in the library's local
   * variables.
   */
  void callExclusively(FunctionLibrary.Function function, Consumer<FunctionLibrary.Function> call) {
    ArrayDeque<FunctionLibrary> idle =
        idleInstances.computeIfAbsent(function.source(), _ -> new ArrayDeque<>());
    FunctionLibrary instance = idle.isEmpty() ? compile(function.source()) : idle.pop();
    try {
      call.accept(instance.functions().getOrDefault(function.name(), function));
    } finally {
      if (idle.size() < MAX_IDLE_INSTANCES) {
        idle.push(instance);
      }
    }
  }

  LuaEnvironment world() {
    return world.world();
  }

  Collection<FunctionLibrary> libraries() {
    beginRead();
    return libraries.values();
  }

  /** Returns all functions. This is no client's read, so no reply waits for their confirmation. */
  List<FunctionLibrary.Function> sortedByName() {
    refresh();
    return functions.values().stream()
        .sorted(Comparator.comparing(FunctionLibrary.Function::name))
        .toList();
  }

  long sourceVersion() {
    return data.version();
  }

  int count() {
    beginRead();
    return functions.size();
  }

  /** Returns the source of every library, including those that do not compile. */
  List<byte[]> sources() {
    keyspace.listeners().accessListener().onLibrariesRead();
    return data.names().stream().map(data::source).toList();
  }

  private void beginRead() {
    keyspace.listeners().accessListener().onLibrariesRead();
    refresh();
  }

  /** Compiles all libraries again if a load has changed their sources. */
  void refresh() {
    if (version == data.version()) {
      return;
    }
    libraries.clear();
    functions.clear();
    world = null;
    for (String name : data.names()) {
      try {
        FunctionLibrary library = compile(data.source(name));
        checkFunctionNames(library);
        add(library);
      } catch (CommandError e) {
        dropped.record(
            "the functions of a library", "'" + name + "' fails to load: " + e.getMessage());
      }
    }
    counted();
  }

  private void counted() {
    idleInstances = new IdentityHashMap<>();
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
      world = new FunctionEnvironment(redis, redis.ofFunctions(), watch);
    }
    watch.onLoadStarted();
    try {
      return world.load(source, header);
    } finally {
      watch.onLoadFinished();
    }
  }

  private void checkFunctionNames(FunctionLibrary library) {
    for (String name : library.functions().keySet()) {
      if (functions.containsKey(key(name))) {
        throw new CommandError("ERR Function " + name + " already exists");
      }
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

  /** Returns the case-insensitive lookup key for a name. */
  private static HashedBytes key(String name) {
    return new HashedBytes(name.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Loads a library and returns its name. */
  String load(byte[] source, boolean replace) {
    beginRead();
    LibraryHeader header = LibraryHeader.of(source);
    if (data.source(header.name()) != null && !replace) {
      throw new CommandError("ERR Library '" + header.name() + "' already exists");
    }
    join(List.of(compile(source)), true);
    return header.name();
  }

  /** Adds libraries, all or none. */
  void restore(List<byte[]> sources, boolean flush, boolean replace) {
    beginRead();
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
      if (data.source(library.name()) != null && !replace) {
        throw new CommandError("ERR Library " + library.name() + " already exists");
      }
      if (before != null) {
        replaced.add(before);
      }
    }
    replaced.forEach(this::remove);
    try {
      loaded.forEach(this::checkFunctionNames);
    } catch (CommandError e) {
      replaced.forEach(this::add);
      throw e;
    }
    for (FunctionLibrary library : loaded) {
      add(library);
      data.put(library.name(), library.source());
    }
    onChanged();
  }

  /** Removes a library; returns whether it existed. */
  boolean delete(String name) {
    beginRead();
    FunctionLibrary library = libraries.get(name);
    if (library != null) {
      remove(library);
    }
    boolean existed = data.remove(name);
    if (existed) {
      keyspace.listeners().accessListener().onLibrariesChange();
    }
    counted();
    return existed;
  }

  void clear() {
    libraries.clear();
    functions.clear();
    world = null;
    data.clear();
    onChanged();
  }

  private void onChanged() {
    keyspace.listeners().accessListener().onLibrariesChange();
    counted();
  }
}
