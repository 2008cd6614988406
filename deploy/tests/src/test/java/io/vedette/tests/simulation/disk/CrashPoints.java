package io.vedette.tests.simulation.disk;

import io.vedette.runtime.file.DiskStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reports what a {@link SimDisk} would hold if its process stopped before a call that changes it. A
 * power failure drops all bytes that are not fsynced. Of the directory entries that are not
 * fsynced, it keeps none, all, or only the latest change.
 */
public final class CrashPoints implements AutoCloseable {
  /** An independent disk with the files that a restart finds. */
  public record Image(String description, boolean isPowerFailure, SimDisk disk) {}

  private final SimDisk disk;
  private final Consumer<Image> images;
  private final Map<Path, SimFile> durable = new TreeMap<>();
  private Map<Path, SimFile> previous;

  /** Fsyncs the whole disk, and starts to report its calls. */
  public CrashPoints(SimDisk disk, Consumer<Image> images) {
    this.disk = disk;
    this.images = images;
    syncAll();
  }

  /** Changes the files as another program does, in one durable step. */
  public void runAsOperator(DiskStep change) {
    disk.setCrashPoints(null);
    try {
      change.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    disk.markChangedByOperator();
    syncAll();
  }

  private void syncAll() {
    disk.entries().values().forEach(SimFile::sync);
    previous = new TreeMap<>(disk.entries());
    durable.clear();
    durable.putAll(previous);
    disk.setCrashPoints(this);
  }

  /** Reports the images of this moment. */
  public void stop(String moment) {
    Map<Path, SimFile> present = new TreeMap<>(disk.entries());
    Map<Path, SimFile> latest = new TreeMap<>(durable);
    previous.keySet().stream().filter(path -> !present.containsKey(path)).forEach(latest::remove);
    present.forEach((path, file) -> {
      if (previous.get(path) != file) {
        latest.put(path, file);
      }
    });
    previous = present;
    images.accept(new Image("crash " + moment, false, disk.copy()));
    reportPowerFailure(moment + ", with no unsynced entry", durable);
    reportPowerFailure(moment + ", with all unsynced entries", present);
    reportPowerFailure(moment + ", with the latest unsynced entry", latest);
  }

  private void reportPowerFailure(String moment, Map<Path, SimFile> entries) {
    Map<Path, SimFile> reachable = new TreeMap<>();
    entries.forEach((path, file) -> {
      if (path.getParent() == null || reachable.containsKey(path.getParent())) {
        reachable.put(path, file);
      }
    });
    SimDisk image = new SimDisk();
    image.restore(reachable);
    image.entries().values().forEach(SimFile::dropUnsyncedBytes);
    images.accept(new Image("power failure " + moment, true, image));
  }

  void onDirectorySynced(Path directory) {
    durable.keySet().removeIf(path -> directory.equals(path.getParent()));
    disk.entries()
        .forEach((path, file) -> {
          if (directory.equals(path.getParent())) {
            durable.put(path, file);
          }
        });
  }

  /** Reports the final images, and stops reporting. */
  @Override
  public void close() {
    stop("at the end");
    disk.setCrashPoints(null);
  }
}
