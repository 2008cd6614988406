package io.vedette.node.subsystem.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.stats.RecordedStats;
import io.vedette.store.keyspace.Keyspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LoadingStateTest implements LoadingState.Listener {
  private final List<String> heard = new ArrayList<>();
  private final List<LoadRequest> asked = new ArrayList<>();
  private final LoadingState loading = new LoadingState(asked::add);
  private final Keyspace keyspace = new Keyspace(1, new Random(1), (database, key) -> {});
  private final LoadRequest request =
      new LoadRequest(
          DataFiles.snapshot(Path.of("dump.rdb")), () -> keyspace, data -> null, () -> 0, () -> 0);

  @Override
  public void loaded(RecoveredState recovered) {
    heard.add("loaded " + recovered.source());
  }

  @Override
  public void failed(String reason) {
    heard.add("failed " + reason);
  }

  @Override
  public void warned(String text) {
    heard.add("warned " + text);
  }

  @Test
  void reportsTheRedisInfoFieldsWhileLoading() {
    RecordedStats told = new RecordedStats();
    loading.report(told, 0);
    assertThat(told.stats)
        .containsOnlyKeys("rdb_last_load_keys_expired", "rdb_last_load_keys_loaded");
    loading.begin(request, this, 5_000);
    assertThat(asked).containsExactly(request);
    loading.on(new LoadEvent.Begun(1_000));
    loading.on(new LoadEvent.Progress(250, 77));
    loading.report(told, 9_000);
    assertThat(told.stats)
        .containsEntry("loading_start_time", 5L)
        .containsEntry("loading_total_bytes", 1000L)
        .containsEntry("loading_rdb_used_mem", 77L)
        .containsEntry("loading_loaded_bytes", 250L)
        .containsEntry("loading_loaded_perc", 25.0)
        .containsEntry("loading_eta_seconds", 12L);
  }

  @Test
  void reportsTheLoadedDataOrTheFailureReason() {
    loading.begin(request, this, 0);
    loading.on(new LoadEvent.Warned("cut"));
    assertThat(loading.isInProgress()).isTrue();
    loading.on(
        new LoadEvent.Done(
            new RecoveredState(
                keyspace,
                RecoveredState.History.NONE,
                0,
                0,
                "dump.rdb",
                Optional.empty(),
                Map.of())));
    assertThat(loading.isInProgress()).isFalse();
    loading.begin(request, this, 0);
    loading.on(new LoadEvent.Failed("torn"));
    assertThat(loading.isInProgress()).isFalse();
    assertThat(heard).containsExactly("warned cut", "loaded dump.rdb", "failed torn");
  }

  @Test
  void doesOneLoadAtATime() {
    loading.begin(request, this, 0);
    assertThatThrownBy(() -> loading.begin(request, this, 0))
        .isInstanceOf(IllegalStateException.class);
  }
}
