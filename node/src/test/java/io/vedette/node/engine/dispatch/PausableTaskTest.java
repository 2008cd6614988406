package io.vedette.node.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PausableTaskTest {
  /** A task silently runs to its end if the JDK's continuations are not found. */
  @Test
  void aTaskPausesAndResumes() {
    List<String> steps = new ArrayList<>();
    PausableTask task =
        PausableTask.run(() -> {
          steps.add("before");
          PausableTask.pause();
          steps.add("after");
        });
    assertThat(steps).containsExactly("before");
    assertThat(task.resume()).isTrue();
    assertThat(steps).containsExactly("before", "after");
  }

  @Test
  void aFailureAfterAPauseReachesTheCaller() {
    RuntimeException failure = new IllegalStateException("planted");
    PausableTask task =
        PausableTask.run(() -> {
          PausableTask.pause();
          throw failure;
        });
    assertThatThrownBy(task::resume).isSameAs(failure);
  }
}
