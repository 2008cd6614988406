package io.vedette.node.subsystem.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.SlotMoveProgress;
import org.junit.jupiter.api.Test;

class MisplacedKeyCheckTest {
  private final MigratingKeysRig rig = new MigratingKeysRig();
  private boolean isScriptPaused;
  private final MisplacedKeyCheck check =
      new MisplacedKeyCheck(
          rig.shard.copy.keyspace(),
          rig.moving,
          rig.own,
          rig.hidden,
          () -> false,
          () -> isScriptPaused);

  @Test
  void aPausedScriptDelaysAReportOfZeroButDoesNotWithdrawIt() {
    rig.planned();
    isScriptPaused = true;
    check.tick();
    assertThat(check.progress()).isEmpty();

    isScriptPaused = false;
    check.tick();
    isScriptPaused = true;
    check.tick();
    assertThat(check.progress().map(SlotMoveProgress::keys)).contains(0L);
  }
}
