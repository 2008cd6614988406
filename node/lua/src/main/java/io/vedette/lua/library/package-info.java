/**
 * The Lua libraries that Redis offers to scripts: the base functions, {@code string}, {@code
 * table}, {@code math}, {@code coroutine}, {@code bit}, {@code struct}, {@code cjson}, {@code
 * cmsgpack} and {@code os.clock}. Start with {@code StandardLibraries}, which installs them.
 */
package io.vedette.lua.library;
