/**
 * Archives the replication stream of every shard for point-in-time recovery. Start with {@link
 * io.vedette.backup.archive.Archiver} and {@link io.vedette.backup.archive.StoredArchive}.
 */
package io.vedette.backup.archive;
