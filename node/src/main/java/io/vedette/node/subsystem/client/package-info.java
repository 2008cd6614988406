/**
 * Client connection management: directives for limits and timeouts, and commands such as CLIENT,
 * PING and SELECT. Start with {@link io.vedette.node.subsystem.client.ClientSubsystem}.
 */
package io.vedette.node.subsystem.client;
