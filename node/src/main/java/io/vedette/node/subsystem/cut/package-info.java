/**
 * A master's part in a consistent cut for backups and point-in-time recovery. Start with {@link
 * io.vedette.node.subsystem.cut.CutSubsystem}.
 */
package io.vedette.node.subsystem.cut;
