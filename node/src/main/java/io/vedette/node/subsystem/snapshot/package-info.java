/**
 * RDB persistence: SAVE, BGSAVE and save points. Start with {@link
 * io.vedette.node.subsystem.snapshot.RdbSaver}, which starts the saves. {@link
 * io.vedette.node.subsystem.snapshot.FileSnapshots} scans the keyspace in time slices, without a
 * fork, and {@code SnapshotFileActor} writes the file.
 */
package io.vedette.node.subsystem.snapshot;
