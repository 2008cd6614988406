/**
 * The DEBUG command, which exists for tests. Start with {@link
 * io.vedette.node.subsystem.debug.DebugCommands}; {@link io.vedette.node.subsystem.debug.Reload}
 * implements DEBUG RELOAD and DEBUG LOADAOF.
 */
package io.vedette.node.subsystem.debug;
