/**
 * The memory limit ({@code maxmemory}), eviction, the MEMORY command and the Memory section of
 * INFO. Start with {@link io.vedette.node.subsystem.memory.MemorySubsystem}; {@link
 * io.vedette.node.subsystem.memory.MaxMemoryEnforcer} enforces the limit.
 */
package io.vedette.node.subsystem.memory;
