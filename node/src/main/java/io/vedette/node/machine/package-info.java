/**
 * Integration with the JVM and the operating system. {@link io.vedette.node.machine.SoftHeapLimit}
 * and {@code IdleGcPolicy} keep the heap small, and {@link io.vedette.node.machine.OomScore}
 * configures the Linux OOM killer.
 */
package io.vedette.node.machine;
