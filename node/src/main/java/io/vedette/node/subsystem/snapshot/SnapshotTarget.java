package io.vedette.node.subsystem.snapshot;

import io.vedette.protocol.aof.AofFile;
import io.vedette.runtime.file.DiskStep;
import java.nio.file.Path;

/**
 * Where a snapshot goes.
 *
 * @param path the file's name once it is complete and durable; a base never replaces a file
 * @param aofBase whether it is the base of an append-only file
 * @param onBaseCreated runs on the writer's thread as soon as a base has its name
 */
public record SnapshotTarget(Path path, boolean aofBase, DiskStep onBaseCreated) {
  public SnapshotTarget(Path path, boolean aofBase) {
    this(path, aofBase, DiskStep.NONE);
  }

  /** Returns the file's name while it is written. Several AOFs can share a base's directory. */
  Path temporary() {
    return aofBase
        ? path.resolveSibling(AofFile.TEMPORARY + path.getFileName())
        : TemporaryFiles.nextSiblingPath(path);
  }
}
