package io.vedette.node.subsystem.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.recovery.RecoverySubsystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShutdownSubsystemTest implements ShutdownCoordinator {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final List<Integer> prepared = new ArrayList<>();
  private final LoadingState loading = new LoadingState(_ -> {});
  private final ShutdownSubsystem subsystem =
      new ShutdownSubsystem(rig.copy, rig.replication, null, null, null, loading, this);
  private int attempts;

  /** A copy that is loading has nothing to save, so it is ready at once. */
  @BeforeEach
  void startLoading() {
    loading.begin(null, new RecoverySubsystem(rig.copy, null, null, Optional.empty()), 0);
  }

  @Test
  void ignoresAPrepareThatArrivesAfterItsCancel() {
    rig.on(new ShutdownMessage.Cancel(1));
    rig.on(new ShutdownMessage.Prepare(1, ShutdownRequest.DEFAULT));
    assertThat(subsystem.shutdown().holdsCommands()).isFalse();
    rig.on(new ShutdownMessage.Prepare(2, ShutdownRequest.DEFAULT));
    assertThat(subsystem.shutdown().holdsCommands()).isTrue();
    assertThat(prepared).containsExactly(2);
  }

  @Test
  void cancellingAShutdownAttemptFailsOnlyTheClientsThatRequestedIt() {
    List<String> failed = new ArrayList<>();
    subsystem.request(ShutdownRequest.DEFAULT, () -> failed.add("first"));
    subsystem.request(ShutdownRequest.DEFAULT, () -> failed.add("second"));
    rig.on(new ShutdownMessage.Cancel(1));
    assertThat(failed).containsExactly("first");
    rig.on(new ShutdownMessage.Cancel(2));
    assertThat(failed).containsExactly("first", "second");
  }

  @Test
  void onlyAShutdownThatMaySaveWaitsForAScript() {
    assertThat(new ShutdownMessage.Prepare(1, ShutdownRequest.DEFAULT).accessesData()).isTrue();
    assertThat(new ShutdownMessage.Prepare(1, ShutdownRequest.NOTHING_TO_SAVE).accessesData())
        .isFalse();
  }

  @Override
  public int request(ShutdownRequest request) {
    return ++attempts;
  }

  @Override
  public boolean abort() {
    return false;
  }

  @Override
  public void onPrepared(int attempt, Optional<String> failure) {
    prepared.add(attempt);
  }
}
