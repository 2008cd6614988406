/**
 * Lua scripts and functions: EVAL, SCRIPT, FCALL and FUNCTION. Start with {@link
 * io.vedette.node.subsystem.script.ScriptEngine}; {@code ScriptRunner} executes one call. Like a
 * client, a script accesses data only through commands, which it sends to a {@link
 * io.vedette.node.subsystem.script.ScriptPort}.
 */
package io.vedette.node.subsystem.script;
