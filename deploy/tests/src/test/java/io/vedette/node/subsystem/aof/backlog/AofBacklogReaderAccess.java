package io.vedette.node.subsystem.aof.backlog;

import java.io.IOException;

/**
 * Gives the cluster simulation access to the package-private methods of {@link AofBacklogReader}.
 */
public final class AofBacklogReaderAccess {
  private AofBacklogReaderAccess() {}

  public static AofBacklogReader open(BacklogRange range) throws IOException {
    return AofBacklogReader.open(range);
  }

  public static byte[] next(AofBacklogReader files) throws IOException {
    return files.next();
  }
}
