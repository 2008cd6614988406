package io.vedette.tests.architecture;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists the directories of this build that contain a {@code pom.xml}. */
final class Modules {
  /** The search depth for modules, which is enough for {@code deploy/bench/pom.xml}. */
  private static final int DEPTH = 3;

  private Modules() {}

  static List<Path> directories() throws IOException {
    try (Stream<Path> files =
        Files.find(Checkout.root(), DEPTH, (file, _) -> file.endsWith("pom.xml"))) {
      return files.map(Path::getParent).sorted().toList();
    }
  }
}
