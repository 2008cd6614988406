package io.vedette.control.state;

import static org.awaitility.Awaitility.await;

import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.file.OwnedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LwwStoreTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void savesTheNewestLinesOnceTheFileCanBeWritten(@TempDir Path parent) throws IOException {
    Path directory = parent.resolve("missing");
    LwwStore store = LwwStore.in(new OwnedFile(directory.resolve("users"), DiskStep.NONE));
    store.save(List.of("old"));
    store.save(List.of("new"));
    await().atMost(TIMEOUT).during(Duration.ofMillis(300)).until(() -> store.load().isEmpty());
    await().atMost(TIMEOUT).until(() -> isReported(directory.resolve("users")));

    Files.createDirectory(directory);

    await().atMost(TIMEOUT).until(() -> store.load().equals(List.of("new")));
    await().atMost(TIMEOUT).until(() -> !isReported(directory.resolve("users")));
  }

  private static boolean isReported(Path file) {
    return FailedSaves.ofMember().problems("node-1").stream()
        .anyMatch(problem -> problem.cause().contains(file.toString()));
  }
}
