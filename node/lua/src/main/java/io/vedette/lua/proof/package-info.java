/** Static analysis of the commands that Lua code can run, and of their arguments. */
package io.vedette.lua.proof;
