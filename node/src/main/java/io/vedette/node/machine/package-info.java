/**
 * Integration with the JVM and the operating system. {@link io.vedette.node.machine.HeapGovernor}
 * keeps the process within its memory, and {@link io.vedette.node.machine.OomScore} configures the
 * Linux OOM killer.
 */
package io.vedette.node.machine;
