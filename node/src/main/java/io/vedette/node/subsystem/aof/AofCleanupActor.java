package io.vedette.node.subsystem.aof;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes files that are no longer listed in a manifest. Spawn it on a blocking dispatcher:
 * deleting a large file can take a second or more, and must not delay writes to other files.
 *
 * <p>Files are only unlinked and must never be truncated first. An open reader, such as one that
 * feeds a replica, or a hard link made for a backup still needs the content.
 *
 * <p>Supervision: the actor logs a failed deletion and continues; no other actor waits for it.
 */
final class AofCleanupActor {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private AofCleanupActor() {}

  static Behavior<FileStamp> create() {
    return Behaviors.setup(context ->
        Behaviors.receiveMessage(file -> {
          try {
            file.delete();
          } catch (IOException | RuntimeException | Error e) {
            LOG.warn("Cannot delete {}: {}", file.path(), e.getMessage());
          }
          return Behaviors.same();
        }));
  }
}
