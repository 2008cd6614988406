package io.vedette.node.subsystem.recovery;

import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the AOF manifest at startup and adopts a single-file AOF from before Redis 7. Uses blocking
 * I/O.
 */
final class AofManifestFile {

  private AofManifestFile() {}

  /**
   * Returns the active manifest; empty if there is no append-only file.
   *
   * @throws LoadException if it is corrupt or unreadable, or a single-file AOF cannot be adopted
   */
  static Optional<AofManifest> find(AofLocation place, LoadObserver observer) throws LoadException {
    try {
      AofManifest manifest =
          DataFiles.mayExist(place.manifest()) ? read(place.manifest()) : AofManifest.empty();
      if (DataFiles.mayExist(place.singleFile()) && needsAdoption(place, manifest)) {
        manifest = takeOver(place);
        observer.warning("Successfully migrated an old-style AOF into " + place.directory());
      }
      return manifest.toLoad().isEmpty() ? Optional.empty() : Optional.of(manifest);
    } catch (IOException e) {
      throw new LoadException(place.manifest(), e.toString());
    }
  }

  private static AofManifest read(Path file) throws IOException, LoadException {
    try {
      return AofManifest.parse(Files.readAllBytes(file));
    } catch (AofException e) {
      throw LoadException.damaged(file, e.getMessage());
    }
  }

  /** Whether to adopt the single file: the manifest is empty, or an adoption was interrupted. */
  private static boolean needsAdoption(AofLocation place, AofManifest manifest) {
    if (!manifest.increments().isEmpty()) {
      return false;
    }
    Optional<AofFile> base = manifest.base();
    return base.isEmpty()
        || base.get().name().equals(place.fileName())
            && !Files.exists(place.directory().resolve(place.fileName()));
  }

  /** Adopts a single-file AOF, in an order that the next start can resume after a crash. */
  private static AofManifest takeOver(AofLocation place) throws IOException {
    Files.createDirectories(place.directory());
    AofManifest manifest = AofManifest.ofSingleFile(place.fileName());
    Path temporary = place.directory().resolve(AofFile.TEMPORARY + place.manifest().getFileName());
    DurableFile.replace(place.manifest(), temporary, ByteBuffer.wrap(manifest.toBytes()));
    DurableFile.install(place.singleFile(), place.directory().resolve(place.fileName()));
    return manifest;
  }
}
