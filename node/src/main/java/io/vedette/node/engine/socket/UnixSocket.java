package io.vedette.node.engine.socket;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Set;

/**
 * The settings of a Unix domain socket to listen on.
 *
 * @param path {@code unixsocket}
 * @param permissions {@code unixsocketperm}, as for chmod; 0 for the process's default
 * @param group {@code unixsocketgroup}; empty: the process's
 */
public record UnixSocket(Path path, int permissions, String group) {
  /** Deletes a socket file left by an earlier process. */
  void prepare() throws IOException {
    Files.deleteIfExists(path);
  }

  /** Applies the configured group and permissions to the socket file. */
  void protect() throws IOException {
    if (!group.isEmpty()) {
      Files.getFileAttributeView(path, PosixFileAttributeView.class)
          .setGroup(
              path.getFileSystem()
                  .getUserPrincipalLookupService()
                  .lookupPrincipalByGroupName(group));
    }
    if (permissions != 0) {
      Files.setPosixFilePermissions(path, permissions(permissions));
    }
  }

  /** Converts chmod mode bits to permissions. */
  private static Set<PosixFilePermission> permissions(int bits) {
    PosixFilePermission[] all = PosixFilePermission.values();
    Set<PosixFilePermission> set = EnumSet.noneOf(PosixFilePermission.class);
    for (int i = 0; i < all.length; i++) {
      if ((bits >> (all.length - 1 - i) & 1) != 0) {
        set.add(all[i]);
      }
    }
    return set;
  }
}
