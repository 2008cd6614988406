package io.vedette.testkit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.SharedFixture;
import io.vedette.testkit.worker.TestClass;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

class TestQueueTest {
  @SharedFixture
  @Retention(RetentionPolicy.RUNTIME)
  @interface Uses {
    String value();
  }

  @Uses("a")
  @Order(Integer.MAX_VALUE)
  static class LastIT {}

  @Uses("a")
  static class FirstIT {}

  @Uses("b")
  static class OtherIT {}

  private final TestClass last = sample("LastIT");
  private final TestClass first = sample("FirstIT");
  private final TestClass other = sample("OtherIT");
  private final TestClass simulation = sample("ShortSimTest");
  private final TestQueue queue =
      new TestQueue(
          List.of(simulation, other, last, first),
          new ExpectedDurations(
              Map.of(last.simpleName(), 20L, first.simpleName(), 10L, other.simpleName(), 25L)));

  private static TestClass sample(String name) {
    return new TestClass(TestQueueTest.class.getName() + "$" + name, Path.of(""));
  }

  @Test
  void classesThatShareAFixtureAreScheduledByTheirTotalDuration() {
    assertThat(queue.take(_ -> true)).containsExactly(first, last);
    assertThat(queue.take(_ -> true)).containsExactly(other);
    assertThat(queue.take(_ -> true)).containsExactly(simulation);
    assertThat(queue.take(_ -> true)).isEmpty();
  }

  @Test
  void partsAreDisjointAndKeepASharedFixtureTogether() {
    ExpectedDurations durations = new ExpectedDurations(Map.of());
    assertThat(TestQueue.part(List.of(simulation, other, last, first), durations, 1, 2))
        .containsExactly(last, first);
    assertThat(TestQueue.part(List.of(first, last, other, simulation), durations, 2, 2))
        .containsExactly(other, simulation);
  }

  @Test
  void aWorkerGetsOnlyTheClassesThatItAccepts() {
    assertThat(queue.take(TestClass::isSimulation)).containsExactly(simulation);
    assertThat(queue.take(TestClass::isSimulation)).isEmpty();
  }
}
