/**
 * Lua 5.1 as Redis has it: a compiler to JVM bytecode with the libraries that scripts see. It knows
 * nothing of commands and keys; what a script can reach outside itself, the host puts in.
 *
 * <pre>{@code
 * LuaEnvironment world = new LuaEnvironment(host);
 * LuaTable redis = new LuaTable();
 * redis.set("call", new JavaFunction(arguments -> reply(arguments)));
 * world.globals().set("redis", redis);
 * world.seal();
 *
 * LuaFunction script = world.compile(source, "@user_script"); // LuaError: a syntax error
 * world.globals().set("KEYS", LuaTable.ofList(LuaString.wrap(key)));
 * Object result = world.call(script); // LuaError: value(), source(), line()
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
 * <p>A function of the host returns one value as it is, several or none as an {@code Object[]}. It
 * raises a Lua error by {@link io.vedette.lua.runtime.LuaError}: with a table or string as its
 * value, or by {@link io.vedette.lua.runtime.LuaError#here} with the script's position before the
 * text. Any other exception ends the script and reaches who called {@link
 * io.vedette.lua.LuaEnvironment#call}, past every {@code pcall}.
 *
 * <p>A script runs on the caller's thread. {@link io.vedette.lua.runtime.LuaHost#onInterval} is
 * where it can be paused or ended.
 */
package io.vedette.lua;
