package io.vedette.drill.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.RegisterWorkload;
import io.vedette.drill.load.Write;
import io.vedette.drill.load.WriteLog;
import io.vedette.drill.load.WriteLog.ClientError;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrillPageTest {
  private static final long MS = 1_000_000;
  private static final ZonedDateTime NOON =
      ZonedDateTime.of(2026, 12, 21, 12, 0, 0, 0, ZoneOffset.UTC);

  private final WriteLog proxy = WriteLog.ofClients("via the proxy", 1);
  private final WriteLog sentinels = WriteLog.ofClients("via sentinels", 1);

  /** A write to the shard every tenth of a millisecond; none for 300 ms after the fault. */
  private DrillReport report(int faultMs) {
    for (WriteLog ledger : List.of(proxy, sentinels)) {
      for (int i = 0; i < 90_000; i++) {
        int sinceFault = i / 10 - faultMs;
        if (sinceFault < 0 || sinceFault >= 300) {
          Write write = new Write(0, "k" + i, i + ";", i * MS / 10);
          write.endNanos = write.startNanos + MS;
          write.fate = Write.Fate.ACKNOWLEDGED;
          write.readBack(write.token);
          ledger.pages().getFirst().writes.add(write);
        }
      }
    }
    return new DrillReport(
        new DrillOptions(MasterFault.KILL_MASTER, 0, 1_000, 9),
        "a:1",
        "b:1",
        faultMs * MS,
        faultMs * MS,
        100,
        110,
        200,
        250,
        900,
        proxy,
        sentinels,
        WriteLog.ofClients("at the old master", 1),
        new RegisterWorkload.Verdict(4, 900, List.of()));
  }

  @Test
  void rendersTheTimelineAndTheVerdict() {
    assertThat(DrillPage.of(report(3_000), NOON))
        .contains("<p id=\"state\" class=\"well\">green</p>", "a:1 → b:1", "2026-12-21 12:00:00")
        .contains(">fault</span>", ">detected, 100 ms<", ">elected, 200 ms<", ">promoted, 250 ms<")
        .contains(
            ">first write via the proxy, 301 ms<", "900 concurrent operations", ": linearizable")
        .contains("vedette drill kill-master --shard 0 --rate 1000 --seconds 9")
        .doesNotContain("<script", "src=", "url(");
  }

  @Test
  void isSmallHoweverManyWritesThereWere() {
    assertThat(DrillPage.of(report(3_000), NOON)).hasSizeLessThan(200_000);
  }

  @Test
  void serverMessagesAreEscaped() {
    DrillReport report = report(3_000);
    proxy.pages().getFirst().errors.add(new ClientError(0, true, "ERR <script>alert('&')"));
    assertThat(DrillPage.of(report, NOON))
        .contains("class=\"bad\">red<", "reads through the proxy failed")
        .contains("1 × ERR &lt;script&gt;alert(&#39;&amp;&#39;)")
        .doesNotContain("<script");
  }

  @Test
  void reportsTheRateThatWasReached() {
    DrillReport report = report(3_000);
    String rate = "19994 writes/s before the fault, 19331 overall (1000 requested)";
    assertThat(DrillText.of(report)).contains(rate);
    assertThat(DrillPage.of(report, NOON)).contains(rate);
  }
}
