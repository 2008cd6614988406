package io.vedette.node.subsystem.control.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.RecoveredState;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashRecordTest {
  private static final String ID = "a".repeat(40);
  private static final String OTHER_ID = "b".repeat(40);

  private final ByteBuffer memory = ByteBuffer.allocate(CrashRecord.BYTES);
  private final CrashRecord record = new CrashRecord(memory, () -> {});

  private List<Long> holders(String id, String secondId, long offset) {
    return new CrashRecord(memory, () -> {})
        .holdersOf(new RecoveredState.History(id, secondId, -1, offset, 0));
  }

  @Test
  void filesAreTrustedOnlyIfTheyContinueTheRecordedPosition() {
    assertThat(holders(ID, OTHER_ID, 100)).as("after a reboot").isEmpty();
    record.update(List.of(7L, 6L), ID, 100);
    assertThat(holders(ID, OTHER_ID, 100)).containsExactly(7L, 6L);
    assertThat(holders(OTHER_ID, ID, 120)).as("a new history").containsExactly(7L, 6L);
    assertThat(holders(ID, OTHER_ID, 99)).as("older files").isEmpty();
    assertThat(holders(OTHER_ID, OTHER_ID, 100)).as("foreign files").isEmpty();
    record.update(List.of(7L, 6L), ID, Long.MAX_VALUE);
    assertThat(holders(ID, OTHER_ID, 100)).as("acknowledged from memory").isEmpty();
  }

  @Test
  void theFileOutlastsItsProcessUntilItIsDeleted(@TempDir Path directory) {
    RecoveredState.History loaded = new RecoveredState.History(ID, OTHER_ID, -1, 100, 0);
    CrashRecordFile.open("node-1", directory).update(List.of(7L), ID, 100);
    CrashRecord reopened = CrashRecordFile.open("node-1", directory);
    assertThat(reopened.holdersOf(loaded)).containsExactly(7L);
    reopened.delete();
    CrashRecord fresh = CrashRecordFile.open("node-1", directory);
    fresh.delete();
    assertThat(fresh.holdersOf(loaded)).isEmpty();
  }
}
