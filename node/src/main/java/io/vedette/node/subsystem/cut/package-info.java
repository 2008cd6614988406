/**
 * The master's side of a consistent cut: a single instant on all shards, used for backups and
 * point-in-time recovery. Start with {@link io.vedette.node.subsystem.cut.CutSubsystem}.
 */
package io.vedette.node.subsystem.cut;
