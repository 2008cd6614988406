package io.vedette.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds files of the repository, so that a test does not depend on its working directory. */
public final class Checkout {
  private Checkout() {}

  /** Returns the absolute path of a file that is named relative to the repository's root. */
  public static Path resolve(String file) {
    return root().resolve(file);
  }

  public static Path root() {
    for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
      if (Files.isRegularFile(at.resolve("deploy/vedette"))) {
        return at;
      }
    }
    throw new IllegalStateException("the working directory is not in a checkout of Vedette");
  }
}
