/**
 * Fault injection for drills: on request, the process exits, pauses, loses its network or slows its
 * disk. Start with {@link io.vedette.node.subsystem.drill.DrillCommand}; {@code ProcessFaults}
 * injects the faults.
 */
package io.vedette.node.subsystem.drill;
