package io.vedette.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the packages that {@code deploy/vedette test} builds for the full and release tiers. */
public record TestPackages(Path directory) {
  /** Returns empty in the quick tier, whose system tests run the checkout's jars. */
  public static Optional<TestPackages> find() {
    return Optional.ofNullable(System.getProperty("test.packages"))
        .map(directory -> new TestPackages(Path.of(directory)));
  }

  /** Returns the unpacked tarball, which the system tests run. */
  public Path installed() {
    return directory.resolve("installed");
  }

  public Path tarball() {
    return withSuffix(".tar.gz").orElseThrow();
  }

  /** Returns the Debian package. Only the release tier builds it, and only with dpkg-deb. */
  public Optional<Path> deb() {
    return withSuffix(".deb");
  }

  private Optional<Path> withSuffix(String suffix) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(suffix)).findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
