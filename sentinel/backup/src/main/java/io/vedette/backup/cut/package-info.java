/**
 * Finds a consistent cut: a position in every shard's replication stream that belongs to one
 * instant of the whole database. Start with {@link io.vedette.backup.cut.CutClient}.
 */
package io.vedette.backup.cut;
