/**
 * Snapshots of the data in files: SAVE, BGSAVE and save points. {@link
 * io.vedette.node.subsystem.snapshot.FileSnapshots} walks the key space in slices, an actor writes.
 */
package io.vedette.node.subsystem.snapshot;
