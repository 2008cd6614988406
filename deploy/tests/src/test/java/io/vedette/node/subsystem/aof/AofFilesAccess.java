package io.vedette.node.subsystem.aof;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Gives the cluster simulation access to the package-private {@link AofFiles}. */
public final class AofFilesAccess {
  private final AofFiles files;

  public AofFilesAccess(
      Path directory, String fileName, LongSupplier freeBytes, SpaceShortages shortages) {
    this.files =
        new AofFiles(
            directory,
            fileName,
            Optional.of(new AofLock(directory, fileName, 0)),
            freeBytes,
            shortages);
  }

  public void adopt(boolean hasReadFiles) {
    files.adopt(hasReadFiles);
  }

  public void onBaseCreated(String name) throws IOException {
    files.onBaseCreated(name);
  }

  /** Runs a task and deletes the files that the manifest no longer lists. */
  public AofTaskResult run(long chain, AofTask task) {
    AofTaskResult done = files.run(chain, task);
    try {
      for (FileStamp unlisted : files.takeUnlisted()) {
        unlisted.delete();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return done;
  }

  /** Whether a write is unlikely to block the event loop. */
  public boolean isCheap(AofTask.Write write, LoopWritePolicyAccess loop) {
    return new TimedAofFiles(files, loop.policy).isCheap(write);
  }

  /** Returns the number of successful rewrites. */
  public static long rewrites(AppendOnlyFile aof) {
    return aof.rewrite().completed();
  }

  public long completedFsyncs() {
    return files.completedFsyncs();
  }
}
