/**
 * The Lua runtime: the value types and the operations that compiled code calls. Start with the
 * values {@code LuaTable}, {@code LuaString} and {@code LuaFunction}. {@code ResourceMeter}
 * enforces the limits of a script, {@code LuaError} and {@code SourceLocation} report errors, and
 * {@code Coroutine} implements coroutines.
 */
package io.vedette.lua.runtime;
