package io.vedette.lua.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FiberTest {
  /** A fiber silently takes a thread of its own if the JDK's continuations are not found. */
  @Test
  void aFiberPausesAndResumesOnTheCallersThread() {
    Fiber.Scope scope = new Fiber.Scope("test");
    List<Thread> threads = new ArrayList<>();
    Fiber fiber =
        new Fiber(
            scope,
            () -> {
              scope.pause();
              threads.add(Thread.currentThread());
            });
    fiber.run();
    assertThat(fiber.isDone()).isFalse();
    fiber.run();
    assertThat(fiber.isDone()).isTrue();
    assertThat(threads).containsExactly(Thread.currentThread());
  }
}
