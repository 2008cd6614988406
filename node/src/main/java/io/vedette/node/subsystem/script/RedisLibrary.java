package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.runtime.RedisVersion;
import io.vedette.store.keyspace.scripts.Sha1;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server API of scripts and functions: one table, named {@code redis} and {@code server}. */
final class RedisLibrary {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final int LOG_DEBUG = 0;
  private static final int LOG_VERBOSE = 1;
  private static final int LOG_NOTICE = 2;
  private static final int LOG_WARNING = 3;
  private static final String WRONG_ARGUMENTS = "wrong number or type of arguments";

  private final ScriptCalls calls;
  private final ScriptRun run;
  private final Supplier<RedisVersion> version;

  RedisLibrary(ScriptCalls calls, ScriptRun run, Supplier<RedisVersion> version) {
    this.version = version;
    this.calls = calls;
    this.run = run;
  }

  /** Binds the table to its name in Redis and to its name in Valkey. */
  static void bind(LuaTable globals, LuaTable api) {
    globals.set("redis", api);
    globals.set("server", api);
  }

  /** Installs the table and Redis's own {@code pcall} in a new environment, and freezes it. */
  static void complete(LuaEnvironment world, LuaTable redis) {
    LuaTable globals = world.globals();
    bind(globals, redis);
    globals.set("pcall", new ProtectedCall((LuaFunction) globals.get("pcall")));
    world.freeze();
  }

  /** Returns the API table for EVAL scripts. */
  LuaTable ofScripts() {
    LuaTable redis = ofFunctions();
    put(redis, "breakpoint", arguments -> false);
    put(redis, "debug", arguments -> LuaFunction.NOTHING);
    put(redis, "replicate_commands", arguments -> true);
    return redis;
  }

  /** Returns the API table for function calls. */
  LuaTable ofFunctions() {
    LuaTable redis = ofLoading();
    redis.set(
        "call",
        new JavaFunction(
            arguments -> calls.call(arguments, true, true),
            arguments -> calls.call(arguments, true, false)));
    redis.set(
        "pcall",
        new JavaFunction(
            arguments -> calls.call(arguments, false, true),
            arguments -> calls.call(arguments, false, false)));
    put(redis, "error_reply", RedisLibrary::errorReply);
    put(redis, "status_reply", RedisLibrary::statusReply);
    put(redis, "sha1hex", RedisLibrary::sha1hex);
    put(redis, "setresp", this::setResp);
    put(redis, "set_repl", this::setRepl);
    put(redis, "acl_check_cmd", this::aclCheckCmd);
    redis.set("REPL_NONE", 0.0);
    redis.set("REPL_AOF", (double) ScriptRun.REPL_AOF);
    redis.set("REPL_SLAVE", (double) ScriptRun.REPL_REPLICA);
    redis.set("REPL_REPLICA", (double) ScriptRun.REPL_REPLICA);
    redis.set("REPL_ALL", (double) ScriptRun.REPL_ALL);
    return redis;
  }

  /** Returns the API table for library loading, without {@code register_function}. */
  LuaTable ofLoading() {
    LuaTable redis = new LuaTable();
    put(redis, "log", RedisLibrary::log);
    redis.set("LOG_DEBUG", (double) LOG_DEBUG);
    redis.set("LOG_VERBOSE", (double) LOG_VERBOSE);
    redis.set("LOG_NOTICE", (double) LOG_NOTICE);
    redis.set("LOG_WARNING", (double) LOG_WARNING);
    redis.set("REDIS_VERSION", LuaString.of(version.get().text()));
    redis.set("REDIS_VERSION_NUM", (double) version.get().number());
    // Valkey forked from this Redis version, so the same number promises the same commands.
    redis.set("VALKEY_VERSION", LuaString.of(RedisVersion.LEGACY.text()));
    redis.set("VALKEY_VERSION_NUM", (double) RedisVersion.LEGACY.number());
    redis.set("SERVER_NAME", LuaString.of("vedette"));
    return redis;
  }

  static void put(LuaTable table, String name, JavaFunction.Body body) {
    table.set(name, new JavaFunction(body));
  }

  /** Returns an error table, with the text in its {@code err} field. */
  static LuaTable error(String text) {
    return field("err", LuaString.of(text));
  }

  /** Returns an error to raise in a script. The text includes the error prefix. */
  static LuaError raised(String text) {
    return new LuaError(error(text));
  }

  private static LuaTable field(String name, LuaString value) {
    LuaTable table = new LuaTable();
    table.set(name, value);
    return table;
  }

  private static Object errorReply(Object[] arguments) {
    if (arguments.length != 1 || !(arguments[0] instanceof LuaString text)) {
      return error("ERR " + WRONG_ARGUMENTS);
    }
    String given = text.toString();
    int end = given.indexOf(0);
    given = end < 0 ? given : given.substring(0, end);
    given = given.startsWith("-") ? given.substring(1) : given;
    int blank = given.indexOf(' ');
    String code = blank < 0 ? "ERR" : given.substring(0, blank);
    return error(code + " " + trimmed(given.substring(blank + 1)));
  }

  private static String trimmed(String text) {
    byte[] line = LuaToReply.trimmed(text.getBytes(StandardCharsets.ISO_8859_1));
    return new String(line, StandardCharsets.ISO_8859_1);
  }

  private static Object statusReply(Object[] arguments) {
    return arguments.length == 1 && arguments[0] instanceof LuaString text
        ? field("ok", text)
        : error("ERR " + WRONG_ARGUMENTS);
  }

  private static Object sha1hex(Object[] arguments) {
    if (arguments.length != 1) {
      throw raised("ERR wrong number of arguments");
    }
    byte[] bytes = text(arguments[0]);
    return LuaString.of(Sha1.hex(bytes, 0, bytes.length));
  }

  /** Returns the bytes of a string or number, and no bytes for any other value. */
  private static byte[] text(Object value) {
    return switch (value) {
      case LuaString text -> text.bytes();
      case Double number -> LuaNumber.text(number).getBytes(StandardCharsets.ISO_8859_1);
      case null, default -> new byte[0];
    };
  }

  private Object setResp(Object[] arguments) {
    if (arguments.length != 1) {
      throw raised("ERR redis.setresp() requires one argument.");
    }
    int version = number(arguments[0]);
    if (version != 2 && version != 3) {
      throw raised("ERR RESP version must be 2 or 3.");
    }
    run.protocol = version;
    return LuaFunction.NOTHING;
  }

  private Object setRepl(Object[] arguments) {
    if (arguments.length != 1) {
      throw raised("ERR redis.set_repl() requires one argument.");
    }
    int flags = number(arguments[0]);
    if ((flags & ~ScriptRun.REPL_ALL) != 0) {
      throw raised(
          "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    run.replicationFlags = flags;
    return LuaFunction.NOTHING;
  }

  private static int number(Object value) {
    Double number = LuaNumber.of(value);
    return number == null ? 0 : number.intValue();
  }

  private Object aclCheckCmd(Object[] arguments) {
    Boolean allowed = calls.allows(arguments);
    if (allowed == null) {
      throw raised("ERR Invalid command passed to redis.acl_check_cmd()");
    }
    return allowed;
  }

  private static Object log(Object[] arguments) {
    if (arguments.length < 2) {
      throw raised("ERR redis.log() requires two arguments or more.");
    }
    Double level = LuaNumber.of(arguments[0]);
    if (level == null) {
      throw raised("ERR First argument must be a number (log level).");
    }
    if (level.intValue() < LOG_DEBUG || level.intValue() > LOG_WARNING) {
      throw raised("ERR Invalid log level.");
    }
    StringBuilder line = new StringBuilder();
    for (int i = 1; i < arguments.length; i++) {
      line.append(i == 1 ? "" : " ");
      line.append(new String(text(arguments[i]), StandardCharsets.UTF_8));
    }
    switch (level.intValue()) {
      case LOG_WARNING -> LOG.warn("{}", line);
      case LOG_NOTICE -> LOG.info("{}", line);
      default -> LOG.debug("{}", line);
    }
    return LuaFunction.NOTHING;
  }
}
