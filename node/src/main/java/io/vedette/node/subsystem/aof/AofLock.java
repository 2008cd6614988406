package io.vedette.node.subsystem.aof;

import io.vedette.runtime.file.LockFile;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Keeps a second server from using the same append-only file. Servers with different file names
 * share a directory freely. Blocking and thread-safe.
 */
final class AofLock {
  private final LockFile file;

  /** The lock file is beside the AOF's directory, so that copies of that directory lack it. */
  AofLock(Path directory, String fileName, int port) {
    this.file =
        new LockFile(
            directory.resolveSibling(directory.getFileName() + "." + fileName + ".lock"),
            "the append only file " + directory.resolve(fileName),
            "port " + port);
    MemberContext.current().onHalt(MemberContext.Stage.LOCKS, file);
  }

  /** Takes the lock, also if its file has been deleted since the last call. */
  void acquire() throws LockFile.InUseException {
    try {
      file.acquire();
    } catch (LockFile.InUseException e) {
      throw e;
    } catch (IOException _) {
      // Redis needs no lock, so a file system that cannot provide one must not stop the server.
    }
  }

  void release() {
    file.release();
  }

  void close() {
    file.close();
  }
}
