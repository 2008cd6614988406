/**
 * Server-wide commands: INFO, CONFIG, COMMAND and LOLWUT. Start with {@link
 * io.vedette.node.subsystem.server.ServerSubsystem}, which also registers TIME and SHUTDOWN.
 */
package io.vedette.node.subsystem.server;
