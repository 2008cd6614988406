package io.vedette.node.subsystem.standalone;

import io.vedette.node.subsystem.keyspace.CopyKeyspace;
import io.vedette.node.subsystem.recovery.LoadException;
import io.vedette.node.subsystem.recovery.LoadObserver;
import io.vedette.node.subsystem.recovery.RdbFile;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.KeptFiles;
import io.vedette.store.keyspace.Keyspace;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a snapshot that a server has not loaded because {@code appendonly} is on. The methods
 * block, and run only at startup.
 */
final class IgnoredSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** A snapshot without data is much smaller. */
  private static final long MAX_EMPTY_BYTES = 4096;

  private IgnoredSnapshot() {}

  /** Whether the file exists and may have keys or functions. */
  static boolean hasData(Path snapshot, ConfigSet config) {
    if (!Files.isRegularFile(snapshot)) {
      return false;
    }
    Keyspace scratch = CopyKeyspace.empty(config);
    try {
      return Files.size(snapshot) > MAX_EMPTY_BYTES
          || RdbFile.load(snapshot, scratch, LoadObserver.NO_OP).entries() > 0
          || scratch.libraries().size() > 0;
    } catch (IOException | LoadException _) {
      return true;
    } finally {
      scratch.clear();
    }
  }

  /** Gives the file a second name, and logs how to load it. */
  static void keep(Path snapshot) {
    String cause =
        snapshot + " is not loaded because appendonly is yes and no append only file has data.";
    try {
      LOG.warn(
          "{} It is kept as {}. To load it: stop the server, delete {}, rename the kept file to"
              + " that name, start with 'appendonly no', and run CONFIG SET appendonly yes.",
          cause,
          link(snapshot),
          snapshot.getFileName());
    } catch (IOException e) {
      LOG.warn(
          "{} It cannot be kept under a second name ({}), so copy it before the first write. To load"
              + " it: start with 'appendonly no', and run CONFIG SET appendonly yes.",
          cause,
          FileErrors.reason(e));
    }
  }

  private static Path link(Path snapshot) throws IOException {
    Optional<Path> earlier = KeptFiles.findCopy(snapshot);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    Path kept = KeptFiles.nextName(snapshot);
    try {
      Files.createLink(kept, snapshot);
    } catch (FileSystemException | UnsupportedOperationException _) {
      // Linux also refuses a link to a file that another user has copied in.
      copyOrRename(snapshot, kept);
    }
    DurableFile.syncDirectory(kept.getParent());
    return kept;
  }

  private static void copyOrRename(Path snapshot, Path kept) throws IOException {
    try {
      KeptFiles.copy(snapshot, kept);
    } catch (IOException _) {
      Files.move(snapshot, kept);
    }
  }
}
