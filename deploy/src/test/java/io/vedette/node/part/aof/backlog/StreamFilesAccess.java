package io.vedette.node.part.aof.backlog;

import java.io.IOException;

/** Gives the cluster simulation access to the package-private methods of {@link StreamFiles}. */
public final class StreamFilesAccess {
  private StreamFilesAccess() {}

  public static StreamFiles open(BacklogRange range) throws IOException {
    return StreamFiles.open(range);
  }

  public static byte[] next(StreamFiles files) throws IOException {
    return files.next();
  }
}
