package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaleJarCheckTest {
  @TempDir private Path checkout;

  @Test
  void missingJarsAreRefused() {
    assertThatThrownBy(() -> StaleJarCheck.requireCurrentJars(checkout))
        .hasMessageContaining("no jars");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node/src/main/java/A.java", "protocol/http/src/main/resources/a/b.js"})
  void aChangedSourceIsRefusedUntilTheNextBuild(String source) throws IOException {
    write("deploy/target/lib/vedette-node-1.jar", 1);
    write(source, 2);
    assertThatThrownBy(() -> StaleJarCheck.requireCurrentJars(checkout))
        .hasMessageStartingWith(source + " is newer");
    write("deploy/target/.built", 3);
    StaleJarCheck.requireCurrentJars(checkout);
  }

  @Test
  void changedTestsNeedNoBuild() throws IOException {
    write("deploy/target/vedette-deploy-1.jar", 1);
    write("node/src/test/java/ATest.java", 2);
    write("deploy/testkit/src/main/java/A.java", 2);
    StaleJarCheck.requireCurrentJars(checkout);
  }

  private void write(String name, long modifiedSeconds) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(
        Files.createFile(file), FileTime.from(modifiedSeconds, TimeUnit.SECONDS));
  }
}
