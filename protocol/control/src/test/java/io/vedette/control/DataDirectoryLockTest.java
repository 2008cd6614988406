package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryLockTest {
  @TempDir Path parent;

  @Test
  void theSameOwnerCanClaimTheDirectoryAgain() throws IOException {
    Path directory = parent.resolve("new/one");
    DataDirectoryLock.claim(directory, "node node-1").close();
    try (DataDirectoryLock again = DataDirectoryLock.claim(directory, "node node-1")) {
      assertThat(again.path()).isEqualTo(directory);
    }
  }

  @Test
  void refusesADirectoryThatBelongsToADifferentNode() throws IOException {
    DataDirectoryLock.claim(parent, "node node-1").close();
    assertThatThrownBy(() -> DataDirectoryLock.claim(parent, "node node-2"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("belongs to node node-1, not to node node-2");
  }

  @Test
  void aLockedDirectoryCannotBeClaimedTwice() throws IOException {
    try (DataDirectoryLock held = DataDirectoryLock.claim(parent, "node node-1")) {
      assertThatThrownBy(() -> DataDirectoryLock.claim(held.path(), "node node-1"))
          .hasMessageContaining("in use");
    }
  }
}
