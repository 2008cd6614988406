/**
 * Simulates power loss, using a dedicated cluster on disks that discard data that was not fsynced.
 * Start with {@link io.vedette.drill.power.PowerLossCluster}; {@link
 * io.vedette.drill.power.LoopDisk} is the disk.
 */
package io.vedette.drill.power;
