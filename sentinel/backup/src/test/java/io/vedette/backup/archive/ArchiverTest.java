package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.CutClient;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs an archiver against scripted masters on loopback. */
class ArchiverTest {
  private static final String OLD_ID = "0".repeat(40);
  private static final String NEW_ID = "1".repeat(40);

  private record Masters(ClientAccess access, Map<String, Address> masters)
      implements SourceCluster {}

  @Test
  void aFailoverIsRecordedWhileAnotherShardIsDown() throws Exception {
    BackupStorage destination = new MapStorage();
    ArchiveFiles files = new ArchiveFiles(destination);
    List<ArchivedShard> shards =
        List.of(new ArchivedShard("a", OLD_ID, "0-99", false, 0, false, KeyPlacement.DEFAULT));
    ArchivedCut cut = new ArchivedCut(1_000, 1_000, 0, shards, List.of(10L), List.of(), "");
    files.writeLog(cut.timeMs(), CutLog.encode(List.of(cut)));
    CountDownLatch branched = new CountDownLatch(1);

    try (ServerSocket a = listen(ArchiverTest::replyAsNewMaster);
        ServerSocket b = listen(_ -> "-TRYAGAIN not a master")) {
      Map<String, Address> masters =
          Map.of("a", Address.local(a.getLocalPort()), "b", Address.local(b.getLocalPort()));
      Archiver archiver =
          new Archiver(
              new Masters(ClientAccess.OPEN, masters),
              destination,
              () -> Duration.ofSeconds(2),
              message -> {
                if (message.contains("to a new history")) {
                  branched.countDown();
                }
              });
      Thread thread = Thread.ofPlatform().start(archiver::run);
      try {
        assertThat(branched.await(10, TimeUnit.SECONDS)).isTrue();
      } finally {
        thread.interrupt();
        thread.join();
      }
    }
    assertThat(new Timelines(files.branches()).hasDiscardedWrites(cut)).isTrue();
  }

  /** This master has only the first five bytes of the old history. */
  private static String replyAsNewMaster(List<String> command) {
    if (command.contains("CUT")) {
      return String.join(
          "\r\n",
          "*20",
          "+restoring\r\n+0",
          "+confirmed-offset\r\n+5",
          "+slots\r\n+0-99",
          "+replication-id\r\n+" + NEW_ID,
          "+offset\r\n+5",
          "+importing\r\n+0",
          "+hides-other-slots\r\n+0",
          "+snapshot-in-progress\r\n+0",
          "+locks\r\n*0",
          "+commits\r\n*0");
    }
    if (command.contains(Replconf.HISTORY_OPTION)) {
      return Replconf.SHARED_REPLY + 5;
    }
    return command.contains("PSYNC") ? "+CONTINUE " + NEW_ID : "+OK";
  }

  private static ServerSocket listen(Function<List<String>, String> script) throws IOException {
    ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          Socket socket = server.accept();
          Thread.startVirtualThread(() -> serve(socket, script));
        }
      } catch (IOException _) {
        // The test has closed the server.
      }
    });
    return server;
  }

  private static void serve(Socket socket, Function<List<String>, String> script) {
    try (socket) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      for (String header; (header = in.readLine()) != null; ) {
        List<String> command = new ArrayList<>();
        for (int i = Integer.parseInt(header.substring(1)); i > 0; i--) {
          in.readLine();
          command.add(in.readLine());
        }
        String reply = script.apply(command) + "\r\n";
        socket.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException _) {
      // The archiver has disconnected.
    }
  }

  @Test
  void uploadsBecomeLessFrequentWhileTheDatabaseIsIdle() throws Exception {
    AtomicInteger uploads = new AtomicInteger();
    ArchiveFiles files =
        new ArchiveFiles(
            new MapStorage()
                .observedBy(
                    (operation, _, _) -> uploads.addAndGet(operation.equals("put") ? 1 : 0)));
    ArchiveState state =
        new ArchiveState(
            files, new ArchiveHealth(_ -> {}), () -> ClientAccess.OPEN, new ArchivePace());
    ShardFollower follower = new ShardFollower("a", state);
    follower.resume(
        new ArchivedShard("a", NEW_ID, "0-99", false, 0, false, KeyPlacement.DEFAULT), 5);
    state.followers.put("a", follower);
    List<ShardPosition> idle =
        List.of(
            new ShardPosition(
                "a", SlotSet.parse("0-99"), false, false, false, NEW_ID, 5, KeyPlacement.DEFAULT));
    CutRecorder recorder = new CutRecorder(state, Optional.empty());
    try (ServerSocket master = listen(ArchiverTest::replyAsNewMaster)) {
      follower.follow(
          new ShardFollower.Target(
              Address.local(master.getLocalPort()), new StreamPosition(NEW_ID, 5), Long.MAX_VALUE));
      for (long timeMs = 4_000; timeMs <= 3_600_000; timeMs += 4_000) {
        recorder.add(new Cut(timeMs, idle));
        recorder.record(timeMs);
      }
      assertThat(uploads).hasValueBetween(60, 75);
      // The end is stored although no more cuts arrive.
      recorder.record(3_660_000);
      assertThat(files.lastCut().orElseThrow().untilMs()).isEqualTo(3_600_000);
    } finally {
      follower.stop();
    }
  }

  @Test
  void aCutWaitsUntilItsOffsetIsConfirmed() throws Exception {
    String state =
        replyAsNewMaster(List.of("CUT"))
            .replace("0-99", "0-16383")
            .replace("confirmed-offset\r\n+5", "confirmed-offset\r\n+CONFIRMED");
    AtomicInteger polls = new AtomicInteger();
    Function<List<String>, String> confirmsLate =
        command ->
            state.replace(
                "CONFIRMED",
                command.contains("STATE") && polls.incrementAndGet() >= 3 ? "1000000" : "-1");
    try (ServerSocket master = listen(confirmsLate);
        CutClient cuts =
            new CutClient(
                new Masters(
                    ClientAccess.OPEN, Map.of("a", Address.local(master.getLocalPort()))))) {
      Cut cut = cuts.take();
      polls.set(0);
      cuts.awaitConfirmation(cut);
      assertThat(polls).hasValue(3);
    }
  }

  @Test
  void aSlowMasterMakesCutsRareAndItsUnfinishedRestoreIsReported() throws Exception {
    String state =
        replyAsNewMaster(List.of("CUT"))
            .replace("0-99", "0-16383")
            .replace("restoring\r\n+0", "restoring\r\n+1");
    Function<List<String>, String> slow =
        command -> {
          LockSupport.parkNanos(command.contains("PAUSE") ? 35_000_000 : 0);
          return state;
        };
    try (ServerSocket master = listen(slow);
        CutClient cuts =
            new CutClient(
                new Masters(
                    ClientAccess.OPEN, Map.of("a", Address.local(master.getLocalPort()))))) {
      assertThat(cuts.take().shards()).allMatch(ShardPosition::isRestoring);
      assertThat(cuts.cooldownMs()).isGreaterThanOrEqualTo(700);
    }
  }
}
