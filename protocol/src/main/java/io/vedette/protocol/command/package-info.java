/**
 * The command table: the arity, flags, key positions and ACL categories of every command, and
 * lookup by the name in a request. Start with {@link io.vedette.protocol.command.CommandTable} and
 * {@link io.vedette.protocol.command.CommandSpec}; the data is in the resource {@code
 * commands.table}.
 *
 * <p>The values follow the {@code COMMAND} output of Redis 7.0 and the command reference of Redis
 * 7.2.
 */
package io.vedette.protocol.command;
