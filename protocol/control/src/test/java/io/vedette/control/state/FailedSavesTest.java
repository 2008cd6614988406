package io.vedette.control.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ProblemQuery;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedSavesTest {
  private static final Path USERS = Path.of("users");
  private static final Path SETTINGS = Path.of("settings");

  private final FailedSaves saves = new FailedSaves();

  @Test
  void oneProblemNamesEachFileWithItsLatestCause() {
    assertThat(saves.add(USERS, new IOException("I/O error"))).isTrue();
    assertThat(saves.add(USERS, new IOException("Disk full"))).isFalse();
    saves.add(SETTINGS, new NoSuchFileException("settings.new"));
    assertThat(saves.problems("node-1"))
        .containsExactly(
            ProblemCode.SAVE_FAILED.of(
                "node-1",
                "node-1 cannot save settings (No such file or directory), users (Disk full)"));
  }

  @Test
  void theReplyHasTheProblemUntilTheFileIsSaved() {
    List<Problem> others = List.of(ProblemCode.DISK_SLOW.of("node-1", "the disk is slow"));
    saves.add(USERS, new IOException());
    assertThat(ProblemQuery.decode(saves.encodeWith("node-1", others)))
        .extracting(Problem::code)
        .containsExactly(ProblemCode.DISK_SLOW, ProblemCode.SAVE_FAILED);
    assertThat(saves.remove(USERS)).isTrue();
    assertThat(ProblemQuery.decode(saves.encodeWith("node-1", others))).isEqualTo(others);
  }
}
