package io.vedette.tests.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests simultaneous host starts, CPU overload and network partitions. {@code -Dhosts.starts=30}
 * repeats the starts and {@code -Dhosts.calm.seconds=600} extends the run, both under {@code
 * -Dhosts.busy=30} CPU-bound processes. {@code -Dhosts.cut.seconds=300} extends the partition.
 */
@Isolated("other tests can stall the disk for seconds, which rightly causes a handover")
@Timeout(7200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostFaultIT {
  /** The recovery limit after a partition. TCP backoff alone would take as long as the outage. */
  private static final Duration IN_SYNC = Duration.ofSeconds(15);

  private static final Duration CUT = Duration.ofSeconds(Long.getLong("hosts.cut.seconds", 20));

  private static final Duration CALM = Duration.ofSeconds(Long.getLong("hosts.calm.seconds", 10));
  private static final int LARGE_BYTES = 50 << 20;

  private static final int STARTS = Integer.getInteger("hosts.starts", 1);
  private static final int BUSY = Integer.getInteger("hosts.busy", 0);

  /** The startup timeout. On two CPUs with thirty busy processes, startup takes minutes. */
  private static final Duration START = Duration.ofSeconds(120 + 15L * BUSY);

  private static TestHosts hosts;

  @BeforeAll
  static void start() throws IOException {
    hosts = TestHosts.create(TestDirectory.of("host-fault"), 1);
    hosts.useFastEncryption();
  }

  @AfterAll
  static void stop() throws IOException {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  @Order(1)
  void hostsThatStartTogetherAllConnect() throws IOException {
    List<Process> busy = new ArrayList<>();
    try {
      startBusy(busy, BUSY);
      for (int i = 0; i < STARTS; i++) {
        hosts.killAll();
        long startedNanos = System.nanoTime();
        hosts.start(1, 2, 3);
        assertThat(Await.until(START, hosts::isWhole)).as("start %d", i).isTrue();
        tell("all hosts hear each other after their start", startedNanos);
      }
    } finally {
      busy.forEach(Process::destroyForcibly);
    }
  }

  /** A remote operator needs a user, a password and the CA certificate. */
  @Test
  @Order(2)
  void operatorCommandsWorkFromAnotherHost() throws IOException {
    hosts.addOperator(3);
    // The new user reaches the processes asynchronously.
    assertThat(Await.until(START, () -> isReportedReady(1))).isTrue();
    ExternalProgram.Output drill =
        hosts.vedette(2, "drill", "handover", "--seconds", "6", "--rate", "200");
    System.out.println(drill.text());
    assertThat(drill.status()).isZero();
  }

  private static boolean isReportedReady(int byHost) {
    try {
      ExternalProgram.Output status = hosts.vedette(byHost, "status");
      return status.status() == 0
          && status.text().contains(TestHosts.name(3) + ":")
          && status.text().contains("ready");
    } catch (IOException e) {
      return false;
    }
  }

  private static void startBusy(List<Process> busy, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      busy.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
    }
  }

  @Test
  @Order(3)
  void cpuSaturationAndLargeValuesCauseNoFailover() throws IOException {
    String[] write = {"SET", "large", "x".repeat(LARGE_BYTES)};
    String before = hosts.topology(1);
    int written = 0;
    List<Process> busy = new ArrayList<>();
    long startedNanos = System.nanoTime();
    try {
      startBusy(busy, Math.max(BUSY, Runtime.getRuntime().availableProcessors()));
      while (System.nanoTime() - startedNanos < CALM.toNanos()) {
        assertThat(hosts.callWithLongTimeout(hosts.proxy(1), write))
            .as(hosts::logTails)
            .isEqualTo(new Reply.Text("OK"));
        written++;
      }
    } finally {
      busy.forEach(Process::destroyForcibly);
    }
    assertThat(hosts.topology(1)).as("after %d large values", written).isEqualTo(before);
    tell("no failover while " + written + " values of 50 MiB were written", startedNanos);
    assertThat(hosts.callWithLongTimeout(hosts.proxy(1), "DEL", "large"))
        .as(hosts::logTails)
        .isEqualTo(new Reply.Number(1));
    assertThat(Await.until(START, hosts::isWhole)).isTrue();
  }

  @Test
  @Order(4)
  void aPartitionedHostResyncsQuickly() {
    int master = awaitMaster();
    int other = master % TestHosts.COUNT + 1;
    hosts.cut(master);
    long cutNanos = System.nanoTime();
    await()
        .atMost(START)
        .until(() -> hosts.masterBySentinel(other), host -> host != 0 && host != master);
    assertThat(Await.until(START, () -> isWritten(other))).isTrue();
    Await.until(CUT, () -> System.nanoTime() - cutNanos > CUT.toNanos());
    hosts.heal(master);
    long healedNanos = System.nanoTime();
    assertThat(Await.until(IN_SYNC, hosts::isWhole)).isTrue();
    tell("in step after a cut of " + CUT.toSeconds() + " s", healedNanos);
  }

  /**
   * The recovered host must count toward the majority when the next host fails together with DNS.
   * An empty host then replaces the failed one and receives all data.
   */
  @Test
  @Order(5)
  void writesResumeAfterASecondMasterHostFailsWhileDnsIsDown() throws IOException {
    int master = awaitMaster();
    int other = master % TestHosts.COUNT + 1;
    hosts.silenceNames(true);
    hosts.kill(master);
    long killedNanos = System.nanoTime();
    // A single DNS lookup on an event loop would exceed this timeout.
    assertThat(Await.until(IN_SYNC, () -> isWritten(other))).isTrue();
    tell("first write after the next host was killed, and the name server", killedNanos);
    hosts.silenceNames(false);
    assertThat(Await.until(START, () -> isMissed(master, other)))
        .as("the lost host missing, the other replica in sync")
        .isTrue();
    hosts.empty(master);
    hosts.start(master);
    assertThat(Await.until(START, hosts::isWhole)).isTrue();
  }

  /** A stack trace in a log indicates an unhandled error. */
  @Test
  @Order(6)
  void noProcessLogsAnErrorThatItDidNotExpect() throws IOException {
    assertThat(hosts.stackTraces()).isEmpty();
  }

  private static int awaitMaster() {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(START)
        .until(() -> hosts.masterBySentinel(1), host -> host != 0);
  }

  private static boolean isWritten(int proxyHost) {
    try {
      return hosts.ask(hosts.proxy(proxyHost), "SET", "written", "1").equals(new Reply.Text("OK"));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns whether {@code vedette status} reports the lost host and one replica in sync. Writes
   * resume before that replica has connected to the new master.
   */
  private static boolean isMissed(int lostHost, int byHost) {
    try {
      ExternalProgram.Output status = hosts.vedette(byHost, "status");
      return status.status() == 1
          && status.text().contains("sentinel at " + TestHosts.name(lostHost))
          && status.text().contains("1 of 2 replicas in sync");
    } catch (IOException e) {
      return false;
    }
  }

  private static void tell(String what, long sinceNanos) {
    long ms = Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis();
    System.out.printf(Locale.ROOT, "%s: %d ms%n", what, ms);
  }
}
