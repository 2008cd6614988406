/**
 * A file-based journal and snapshot store for Akka Persistence, which holds a sentinel's votes and
 * topologies.
 *
 * <p>The journal is an append-only file of checksummed records. A write completes after {@code
 * fsync} and is retried for as long as the disk fails. Recovery truncates a torn write, which was
 * never confirmed. Any other corruption prevents startup, because a sentinel that forgets a vote
 * could vote twice.
 *
 * <p>Start with {@link io.vedette.sentinel.journal.JournalFile}. The file formats do not depend on
 * Akka; {@link io.vedette.sentinel.journal.FileJournal} and {@link
 * io.vedette.sentinel.journal.FileSnapshotStore} are the Akka plugins.
 */
package io.vedette.sentinel.journal;
