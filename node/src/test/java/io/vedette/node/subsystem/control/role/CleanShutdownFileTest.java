package io.vedette.node.subsystem.control.role;

import static io.vedette.control.message.ReplicationProgress.NO_PREDECESSOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.RecoveredState.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CleanShutdownFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"id, 100, -7", "id, 120, -7", "id, 99, 0", "id, 121, 0", "other, 100, 0"})
  void returnsThePredecessorOnlyIfTheLoadedDataMatches(String id, long offset, long predecessor) {
    CleanShutdownFile file = new CleanShutdownFile(directory);
    file.write(-7, "id", 100, 120);
    assertThat(file.take(loaded(id, offset))).isEqualTo(predecessor);
  }

  @Test
  void theFileIsValidForOnlyOneStart() {
    CleanShutdownFile file = new CleanShutdownFile(directory);
    file.write(7, "id", 100, 100);
    assertThat(file.take(loaded("id", 100))).isEqualTo(7);
    assertThat(file.take(loaded("id", 100))).isEqualTo(NO_PREDECESSOR);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7 id 100 100", "7 id 100\n", "x id 100 100\n"})
  void aDamagedFileIsIgnoredAndDeleted(String content) throws IOException {
    Files.writeString(directory.resolve("clean-shutdown"), content);
    assertThat(new CleanShutdownFile(directory).take(loaded("id", 100))).isEqualTo(NO_PREDECESSOR);
    assertThat(directory).isEmptyDirectory();
  }

  private static Optional<History> loaded(String id, long offset) {
    return Optional.of(new History(id, History.NONE.secondId(), -1, offset, 0));
  }
}
