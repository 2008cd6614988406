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
  /** Makes room for the socket, where an earlier process may have left one. */
  void prepare() throws IOException {
    Files.deleteIfExists(path);
  }

  /** Lets those connect who may. */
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

  /** The permissions from the owner's reading, the highest bit, to others' executing. */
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
