package io.vedette.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplicationHistoryTest {
  private static final String A = "a".repeat(40);
  private static final String B = "b".repeat(40);
  private static final String C = "c".repeat(40);
  private static final String D = "d".repeat(40);

  @Test
  void aPromotedCopyContinuesTheHistoryItComesFrom() {
    ReplicationHistory history = new ReplicationHistory(A);
    assertThat(history.contains(A, 1_000_000)).isTrue();
    history.branch(B, 100);
    assertThat(history.id()).isEqualTo(B);
    assertThat(history.secondId()).isEqualTo(A);
    assertThat(history.secondOffset()).isEqualTo(101);
    assertThat(history.contains(B, 500)).isTrue();
    assertThat(history.contains(A, 101)).isTrue();
    assertThat(history.contains(A, 102)).isFalse();
  }

  @Test
  void aLoadedSnapshotReplacesTheHistory() {
    ReplicationHistory history = new ReplicationHistory(A);
    history.branch(B, 100);
    history.adopt(A);
    assertThat(history.contains(B, 1)).isFalse();
    assertThat(history.contains(ReplicationHistory.NO_ID, -1)).isFalse();
    assertThat(history.contains("?", -1)).isFalse();
    assertThat(history.secondOffset()).isEqualTo(-1);
  }

  @Test
  void idsAreFortyRandomHexadecimalDigits() {
    Random random = new Random(1);
    String first = ReplicationHistory.newId(random);
    assertThat(first).matches("[0-9a-f]{40}");
    assertThat(ReplicationHistory.newId(random)).isNotEqualTo(first);
    assertThatThrownBy(() -> new ReplicationHistory("short"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /**
   * A to D are replication IDs. C branched from A at offset 20, and D from C at 30. The former
   * master continued A to 25 and then restarted as B.
   */
  @Test
  void computesTheOffsetSharedWithAFormerMastersHistory() {
    ReplicationHistory old = new ReplicationHistory(A);
    old.branch(B, 25);
    ReplicationHistory present = new ReplicationHistory(A);
    present.branch(C, 20);
    assertThat(present.sharedBytes(old.path(25), 22)).isEqualTo(20);
    present.branch(D, 30);
    assertThat(present.sharedBytes(old.path(25), 40)).isEqualTo(20);
    assertThat(old.idAfter(20)).isEqualTo(A);
    assertThat(old.idAfter(25)).isEqualTo(B);
    assertThat(present.sharedBytes(present.path(40), 40)).isEqualTo(40);
    assertThat(new ReplicationHistory(C).sharedBytes(old.path(25), 9)).isEqualTo(-1);
    assertThat(present.sharedBytes("nonsense," + A + ":x", 40)).isEqualTo(-1);
  }
}
