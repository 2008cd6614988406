package io.vedette.tests.process;

import io.vedette.cluster.Directories;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates the working directory of a process test. Files from the previous run are deleted; those
 * of this run are kept.
 */
public final class TestDirectory {
  private TestDirectory() {}

  public static Path of(String name) {
    Path directory = Checkout.resolve("deploy/target/process-tests").resolve(name);
    try {
      Directories.delete(directory);
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
