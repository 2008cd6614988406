/**
 * Lua 5.1 as used by Redis: a compiler to JVM bytecode, a runtime and the script libraries. It is
 * independent of commands and keys; the host provides everything that a script can reach outside
 * itself. Start with {@link io.vedette.lua.LuaEnvironment}. The subpackages are {@code syntax},
 * {@code compile}, {@code runtime}, {@code library} and {@code proof}.
 *
 * <pre>{@code
 * LuaEnvironment lua = new LuaEnvironment(host);
 * LuaTable redis = new LuaTable();
 * redis.set("call", new JavaFunction(arguments -> reply(arguments)));
 * lua.globals().set("redis", redis);
 * lua.freeze();
 *
 * LuaFunction script = lua.compile(source, "@user_script"); // LuaError: a syntax error
 * lua.globals().set("KEYS", LuaTable.ofList(LuaString.wrap(key)));
 * Object result = lua.call(script); // LuaError: value(), source(), line()
 * }</pre>
 *
 * <p>Values are plain Java objects:
 *
 * <table>
 * <caption>Lua types</caption>
 * <tr><td>nil</td><td>{@code null}</td></tr>
 * <tr><td>boolean</td><td>{@link java.lang.Boolean}</td></tr>
 * <tr><td>number</td><td>{@link java.lang.Double}, never another {@code Number}</td></tr>
 * <tr><td>string</td><td>{@link io.vedette.lua.runtime.LuaString}</td></tr>
 * <tr><td>table</td><td>{@link io.vedette.lua.runtime.LuaTable}</td></tr>
 * <tr><td>function</td><td>{@link io.vedette.lua.runtime.LuaFunction}</td></tr>
 * <tr><td>userdata</td><td>{@link io.vedette.lua.runtime.LuaPointer}: {@code cjson.null}</td></tr>
 * </table>
 *
 * <p>A host function returns a single value as is, and several values or none as an {@code
 * Object[]}. It raises a Lua error by throwing {@link io.vedette.lua.runtime.LuaError} with a table
 * or string as its value; {@link io.vedette.lua.runtime.LuaError#here} prefixes the text with the
 * script's position. Any other exception bypasses {@code pcall}, stops the script and reaches the
 * caller of {@link io.vedette.lua.LuaEnvironment#call}.
 *
 * <p>A script runs on the caller's thread. The host can pause or stop it in {@link
 * io.vedette.lua.runtime.LuaHost#onInterval}.
 */
package io.vedette.lua;
