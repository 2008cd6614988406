package io.vedette.sentinel.dashboard;

import static io.vedette.sentinel.dashboard.ServiceHistory.EVERY_MS;
import static io.vedette.sentinel.dashboard.ServiceHistory.POINTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.ServiceReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceHistoryTest {
  private final ServiceHistory history = new ServiceHistory();
  private long nowMs = -3 * EVERY_MS;

  private void report(long proxy, int clients, long commands, long failed, long p50, long p99) {
    ServiceReport.Traffic total = new ServiceReport.Traffic("", commands, failed, 0, p50, p99);
    history.onReport(
        proxy,
        new ServiceReport(clients, false, total, List.of(), Optional.empty(), List.of()),
        nowMs);
  }

  private String last(int count, String series) {
    List<?> points = (List<?>) history.toJson(nowMs).get(series);
    assertThat(points).hasSize(POINTS);
    return points.subList(POINTS - count, POINTS).toString();
  }

  @Test
  void combinesTheProxiesAndIgnoresWhatHappenedBeforeTheirFirstReport() {
    report(1, 5, 9_000, 70, 1, 1);
    report(2, 2, 0, 0, 0, 0);
    report(1, 5, 9_300, 71, 100, 900);
    report(2, 3, 100, 2, 500, 600);

    assertThat(last(1, "p50Micros")).isEqualTo("[200]");
    assertThat(last(1, "p99Micros")).isEqualTo("[900]");
    assertThat(last(1, "failedCommands")).isEqualTo("[3]");
    assertThat(last(1, "clients")).isEqualTo("[8]");
  }

  @Test
  void silenceIsAGapAndAnIdleProxyHasNoLatency() {
    report(1, 5, 0, 0, 0, 0);
    report(1, 5, 10, 4, 100, 100);
    nowMs += 2 * EVERY_MS;
    report(2, 1, 0, 0, 0, 0);

    assertThat(last(3, "clients")).isEqualTo("[5, null, 1]");
    assertThat(last(3, "failedCommands")).isEqualTo("[4, null, 0]");
    assertThat(last(3, "p99Micros")).isEqualTo("[100, null, null]");
  }

  @Test
  void forgetsPointsAfterAnHour() {
    report(1, 5, 0, 0, 0, 0);
    nowMs += ServiceHistory.SPAN_MS - EVERY_MS;
    assertThat(last(POINTS, "clients")).startsWith("[5, null");
    nowMs += EVERY_MS;
    assertThat(last(POINTS, "clients")).doesNotContain("5");
  }
}
