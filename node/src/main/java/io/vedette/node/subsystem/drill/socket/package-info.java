/**
 * Network fault injection for drills; see {@link
 * io.vedette.node.subsystem.drill.socket.NetworkPartition}.
 */
package io.vedette.node.subsystem.drill.socket;
