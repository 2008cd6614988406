/** Faults of the network that a process has itself meet. */
package io.vedette.node.subsystem.drill.socket;
