package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.archive.Archiver;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Archives a cluster under cross-shard transfers through a reshard, a failover, a change of
 * archiver and a FLUSHALL, and restores it to just before the flush.
 */
class PointInTimeRecoveryIT {
  private static final int ACCOUNTS = 16;
  private static final int BALANCE = 1_000;
  private static final int OLD_KEYS = 500;

  /** Leaves CPU time to the archiver and the tools. */
  private static final Duration THINK_TIME = Duration.ofMillis(5);

  private final Path destination = TestDirectory.of("archive-destination");
  private final List<Thread> archivers = new ArrayList<>();

  /** The time at which each acknowledged value of the key {@code transfers} was seen. */
  private final NavigableMap<Long, Long> transfersByTimeMs = new ConcurrentSkipListMap<>();

  private final Thread workload = new Thread(this::transfer);
  private final AtomicInteger lostStreams = new AtomicInteger();
  private TestDeployment cluster;
  private Archiver archiver;

  @AfterEach
  void stop() throws InterruptedException {
    workload.interrupt();
    stopArchivers(0);
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void restoresToJustBeforeAFlush() throws Exception {
    cluster = TestDeployment.embed("archive", 2, "appendonly=no", TestDeployment.TOLERATE_STALLS);
    for (int i = 0; i < ACCOUNTS; i++) {
      call("SET", "account:" + i, Integer.toString(BALANCE));
    }
    call("EVAL", "for i = 1, ARGV[1] do redis.call('set', 'old:' .. i, i) end", "0", "" + OLD_KEYS);
    startArchiver();
    workload.start();
    awaitArchived();

    // A replay that expired keys would lose this one.
    call("EVAL", "redis.call('psetex', 'kept', 50, 'v') redis.call('persist', 'kept')", "0");
    run(0, "reshard", "--shards", "3", "--sentinel", cluster.sentinels().getFirst().toString());
    awaitArchived();
    cluster.kill(cluster.state().nodeAt(source().masters().get("shard-0")).orElseThrow());
    awaitArchived();
    assertThat(lostStreams).hasValue(0);
    startArchiver();
    awaitArchived();
    stopArchivers(1);

    long flushMs = System.currentTimeMillis();
    call("FLUSHALL");
    awaitArchived();
    workload.interrupt();
    workload.join();
    String listing = run(0, "backup", "--list", destination.toString());
    // An overloaded machine may record no consistent cut for a while, but the archive must not lose
    // part of a replication stream.
    assertThat(listing).doesNotContain("missing", "backlog", "unrelated", "no base");
    Matcher flush =
        Pattern.compile("FLUSHALL on shard-0, shard-1, shard-2; to undo it: --until (\\S+)")
            .matcher(listing);
    assertThat(flush.find()).as(listing).isTrue();
    long untilMs = Instant.parse(flush.group(1)).toEpochMilli();
    System.out.println(listing + "the cut is " + (flushMs - untilMs) + " ms before the flush");
    try (Stream<Path> bases = Files.list(destination.resolve("archive/bases"))) {
      assertThat(bases).as("one snapshot per shard").hasSize(3);
    }

    stopArchivers(0);
    long stoppedMs = System.currentTimeMillis();
    assertThat(restore(0, flush.group(1))).contains("restoring the cut of " + flush.group(1));
    requireStateAt(untilMs);
    requireGapAfterOverflow(stoppedMs);
  }

  private void requireStateAt(long timeMs) throws IOException {
    long total = 0;
    for (int i = 0; i < ACCOUNTS; i++) {
      total += Long.parseLong(call("GET", "account:" + i).text());
    }
    assertThat(total).isEqualTo(ACCOUNTS * BALANCE);
    assertThat(call("GET", "kept").text()).isEqualTo("v");
    assertThat(call("KEYS", "*").items()).hasSize(ACCOUNTS + OLD_KEYS + 2);
    long before = transfersByTimeMs.lowerEntry(timeMs).getValue();
    // The count restarts after the flush, so the next value may be lower.
    long after = Math.max(before, transfersByTimeMs.higherEntry(timeMs).getValue());
    assertThat(Long.parseLong(call("GET", "transfers").text())).isBetween(before, after + 1);
  }

  /** Overwrites the backlog of one shard while no archiver runs. */
  private void requireGapAfterOverflow(long stoppedMs) throws IOException {
    String megabyte = "x".repeat(1 << 20);
    for (int i = 0; i < 20; i++) {
      call("SET", "large", megabyte);
    }
    startArchiver();
    awaitArchived();
    assertThat(lostStreams).hasValue(1);
    assertThat(archiver.status().gaps()).isPositive();
    assertThat(restore(1, Long.toString(stoppedMs))).contains("is in a gap", "repl-backlog-size");
  }

  private String restore(int status, String until) {
    String proxy = cluster.proxy().toString();
    return run(
        status, "restore", destination.toString(), "--until", until, "--to", proxy, "--replace");
  }

  private void transfer() {
    Random random = new Random(1);
    while (!Thread.currentThread().isInterrupted()) {
      try (RespClient client = cluster.connect()) {
        while (!Thread.currentThread().isInterrupted()) {
          List<List<String>> commands =
              List.of(
                  List.of("MULTI"),
                  List.of("DECR", "account:" + random.nextInt(ACCOUNTS)),
                  List.of("INCR", "account:" + random.nextInt(ACCOUNTS)),
                  List.of("INCR", "transfers"),
                  List.of("EXEC"));
          if (client.callAll(commands).getLast() instanceof Reply.Many(List<Reply> results)
              && results.getLast() instanceof Reply.Number(long count)) {
            transfersByTimeMs.put(System.currentTimeMillis(), count);
          }
          LockSupport.parkNanos(THINK_TIME.toNanos());
        }
      } catch (IOException _) {
        // The next transfer reconnects.
      }
    }
  }

  private SourceCluster source() {
    return new SourceCluster() {
      @Override
      public ClientAccess access() {
        return cluster.state().inventory().access();
      }

      @Override
      public Map<String, Address> masters() throws IOException {
        try (RespClient sentinel =
            RespClient.connect(cluster.sentinels().getFirst(), TIMEOUT_MS, access())) {
          Map<String, Address> masters = new TreeMap<>();
          for (Reply master : sentinel.require("SENTINEL", "MASTERS").items()) {
            Map<String, Reply> fields = master.fields();
            int port = Integer.parseInt(fields.get("port").text());
            masters.put(fields.get("name").text(), new Address(fields.get("ip").text(), port));
          }
          return masters;
        }
      }
    };
  }

  private void startArchiver() {
    archiver =
        new Archiver(
            source(),
            BackupStorage.at(destination.toString()),
            () -> Duration.ofSeconds(2),
            this::log);
    archivers.add(Thread.ofPlatform().start(archiver::run));
  }

  /**
   * Prints an archiver's log line, and counts the gaps caused by a lost replication stream. An
   * overloaded machine can also cause gaps by recording no cut.
   */
  private void log(String line) {
    System.out.println(line);
    if (line.contains("has a gap") && !line.contains("no cut was recorded")) {
      lostStreams.incrementAndGet();
    }
  }

  private void stopArchivers(int kept) throws InterruptedException {
    while (archivers.size() > kept) {
      Thread oldest = archivers.removeFirst();
      oldest.interrupt();
      assertThat(oldest.join(WAIT_TIMEOUT)).isTrue();
    }
  }

  private void awaitArchived() {
    long nowMs = System.currentTimeMillis();
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(
            () -> assertThat(archiver.status()).matches(status -> status.lastCutMs() > nowMs));
    System.out.println("restorable after " + (System.currentTimeMillis() - nowMs) + " ms");
  }

  private Reply call(String... command) throws IOException {
    try (RespClient client = cluster.connect()) {
      return client.require(command);
    }
  }

  private static String run(int status, String... arguments) {
    ExternalProgram.Output output = Launcher.ofCheckout().run(WAIT_TIMEOUT, List.of(arguments));
    assertThat(output.status()).as(output.text()).isEqualTo(status);
    return output.text();
  }
}
