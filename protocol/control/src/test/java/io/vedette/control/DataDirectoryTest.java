package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.file.LockFile;
import io.vedette.testkit.FileSlip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DataDirectoryTest {
  @TempDir Path parent;

  static Stream<Arguments> slips() {
    return Stream.of("", "users", "vedette-identity", "vedette-lock")
        .flatMap(target -> Stream.of(FileSlip.values()).map(slip -> Arguments.of(target, slip)));
  }

  @ParameterizedTest
  @MethodSource("slips")
  void restoresItsFilesBeforeItCloses(String target, FileSlip slip) throws Exception {
    Path directory = parent.resolve("node");
    try (DataDirectory held = DataDirectory.claim(directory, "node node-1")) {
      held.file("users").write(new byte[] {'1'});
      Path older = FileSlip.copy(directory, parent.resolve("older"));
      held.file("users").write(new byte[] {'2'});
      slip.apply(directory.resolve(target), older.resolve(target));
    }
    assertThat(directory.resolve("users")).hasContent("2");
    assertThat(directory.resolve("vedette-identity")).hasContent("node node-1");
    assertThat(directory.resolve("vedette-lock")).exists();
    if (!target.startsWith("vedette") && (slip == FileSlip.REPLACE || slip == FileSlip.OVERWRITE)) {
      assertThat(directory.resolve("users.kept-1")).hasContent("1");
    } else {
      assertThat(directory.resolve("users.kept-1")).doesNotExist();
    }
  }

  @Test
  void writesNothingIntoADirectoryThatAnotherProcessHasTaken() throws Exception {
    Path directory = parent.resolve("node");
    try (DataDirectory first = DataDirectory.claim(directory, "node node-1");
        LockFile second = new LockFile(parent.resolve("lock"), "", "node node-2")) {
      second.acquire();
      Files.move(
          parent.resolve("lock"),
          directory.resolve("vedette-lock"),
          StandardCopyOption.ATOMIC_MOVE);
      assertThatThrownBy(() -> first.file("users").write(new byte[0]))
          .hasMessageContainingAll("in use", "node node-2");
      assertThat(directory.resolve("users")).doesNotExist();
    }
  }

  @Test
  void theSameOwnerCanClaimTheDirectoryAgain() throws IOException {
    Path directory = parent.resolve("new/one");
    DataDirectory.claim(directory, "node node-1").close();
    try (DataDirectory again = DataDirectory.claim(directory, "node node-1")) {
      assertThat(again.path()).isEqualTo(directory);
    }
  }

  @Test
  void refusesADirectoryThatBelongsToADifferentNode() throws IOException {
    DataDirectory.claim(parent, "node node-1").close();
    assertThatThrownBy(() -> DataDirectory.claim(parent, "node node-2"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("belongs to node node-1, not to node node-2");
  }

  @Test
  void aLockedDirectoryCannotBeClaimedTwice() throws IOException {
    try (DataDirectory held = DataDirectory.claim(parent, "node node-1")) {
      assertThatThrownBy(() -> DataDirectory.claim(held.path(), "node node-1"))
          .hasMessageContaining("in use");
    }
  }
}
