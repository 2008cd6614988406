package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.DataDirectory;
import io.vedette.control.message.Announce;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.Vote;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.MonotonicClock;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.journal.JournalTestKit;
import io.vedette.sentinel.monitor.Members;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a single sentinel, which is its own majority, with the real journal. */
class SentinelActorTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Endpoint CONTROL = new Endpoint("127.0.0.1", 9100);
  private static final Endpoint PEER = new Endpoint("127.0.0.1", 9101);

  private static SentinelConfig config(List<Endpoint> sentinels) {
    return new SentinelConfig(
        "sentinel-1",
        "vedette",
        "c".repeat(40),
        1,
        1,
        CONTROL,
        new Endpoint("127.0.0.1", 26379),
        ExternalAddress.NONE,
        sentinels,
        1,
        2,
        1,
        1,
        1_000,
        10_000,
        0,
        0,
        0,
        0,
        0,
        "",
        false,
        KeyPlacement.DEFAULT);
  }

  @TempDir Path dir;
  private DataDirectory directory;
  private ActorTestKit kit;
  private RecordingWorld world;
  private volatile ActorRef<SentinelActor.Command> commands;
  private long startedMs;
  private ActorRef<ToSentinel> sentinel;

  /** Records each effect and the size of the journal on disk at that moment. */
  private final class RecordingWorld implements SentinelActor.World {
    final List<Effect> effects = new CopyOnWriteArrayList<>();
    final List<Long> journalBytes = new CopyOnWriteArrayList<>();
    final CompletableFuture<LedgerState> recovery = new CompletableFuture<>();

    /** Never cancels a timer, like one that has fired before it is replaced. */
    @Override
    public void setTimer(long delayMs, Runnable action) {
      CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(action);
    }

    @Override
    public void perform(Effect effect) {
      journalBytes.add(journal().toFile().length());
      effects.add(effect);
    }

    @Override
    public void reconnect(Endpoint copy) {
      throw new AssertionError("nobody asked");
    }

    @Override
    public void onRecovered(LedgerState state) {
      recovery.complete(state);
    }

    @Override
    public void onRecoveryFailed(Throwable cause) {
      recovery.completeExceptionally(cause);
    }

    Topology published() {
      return effects.stream()
          .filter(Effect.Publish.class::isInstance)
          .map(effect -> ((Effect.Publish) effect).topology())
          .reduce((first, second) -> second)
          .orElse(Topology.none());
    }
  }

  private Path journal() {
    return dir.resolve("sentinel-1.journal");
  }

  @BeforeEach
  void start() throws IOException {
    directory = DataDirectory.claim(dir, "sentinel");
    start(List.of(CONTROL));
  }

  private void start(List<Endpoint> sentinels) {
    kit =
        JournalTestKit.create(directory, ConfigFactory.parseString("akka.actor.provider = local"));
    world = new RecordingWorld();
    startedMs = MonotonicClock.nowMs();
    sentinel =
        kit.spawn(
            SentinelActor.create(
                config(sentinels),
                new Random(1),
                MonotonicClock::nowMs,
                self -> {
                  commands = self;
                  return world;
                }));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
    directory.close();
  }

  private LedgerState recovered() throws Exception {
    return world.recovery.get(60, TimeUnit.SECONDS);
  }

  private void announceTwoNodes() {
    for (int i = 1; i <= 2; i++) {
      sentinel.tell(
          new Announce(
              new Endpoint("127.0.0.1", 9000 + i),
              "vedette",
              Role.NODE,
              "node-" + i,
              i,
              "127.0.0.1",
              7000 + 10 * i,
              i,
              TopologyVersion.NONE));
    }
  }

  @Test
  void placesTheFirstTopologyAndRemembersItAcrossARestart() throws Exception {
    assertThat(recovered()).isEqualTo(LedgerState.EMPTY);
    announceTwoNodes();
    await().atMost(TIMEOUT).until(() -> !world.published().isNone());
    Topology topology = world.published();
    assertThat(topology.shards()).hasSize(1);
    assertThat(topology.shards().getFirst().copies()).hasSize(2);

    stop();
    start();
    LedgerState after = recovered();
    assertThat(after.committed()).isEqualTo(topology);
    assertThat(after.epoch()).isEqualTo(topology.version().epoch());
  }

  @Test
  void reportsItsDatabaseAsUnknownOnlyAfterWaitingForAProxy() throws Exception {
    recovered();
    TestProbe<Optional<Endpoint>> client = kit.createTestProbe();
    commands.tell(new SentinelActor.GetMasterAddress("vedette", client.ref()));
    assertThat(client.receiveMessage(Duration.ofMinutes(2))).isEmpty();
    assertThat(MonotonicClock.nowMs() - startedMs).isGreaterThanOrEqualTo(Members.FRESH_MS);
  }

  @Test
  void announcesATopologyOnlyAfterPersistingIt() throws Exception {
    recovered();
    long empty = journal().toFile().length();
    announceTwoNodes();
    await().atMost(TIMEOUT).until(() -> !world.published().isNone());
    for (int i = 0; i < world.effects.size(); i++) {
      if (world.effects.get(i) instanceof Effect.Publish) {
        assertThat(world.journalBytes.get(i)).isGreaterThan(empty);
      }
    }
  }

  /** The first message starts a disk write, and the others arrive during it. */
  @Test
  void stillVotesAfterThousandsOfMessagesDuringAJournalWrite() throws Exception {
    stop();
    start(List.of(CONTROL, PEER));
    recovered();
    sentinel.tell(new RequestVote(PEER, 5, TopologyVersion.NONE, List.of()));
    for (int i = 0; i < 4_000; i++) {
      sentinel.tell(new Vote(PEER, 1, false, 1, List.of()));
    }
    RequestVote last = new RequestVote(PEER, 6, TopologyVersion.NONE, List.of());
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          sentinel.tell(last);
          return world.effects.contains(
              new Effect.Send(Role.SENTINEL, PEER, new Vote(CONTROL, 6, true, 6, List.of())));
        });
  }

  @Test
  void opensAJournalOfTheFirstRelease() throws Exception {
    stop();
    try (InputStream written =
        getClass().getResourceAsStream("/released/f105a3e/sentinel-1.journal")) {
      Files.copy(written, journal(), StandardCopyOption.REPLACE_EXISTING);
    }
    start();
    Topology topology = recovered().committed();
    assertThat(topology.version()).isGreaterThanOrEqualTo(new TopologyVersion(1, 1));
    assertThat(topology.shard("shard-0").orElseThrow().copies())
        .extracting(CopyLocation::node)
        .containsExactly("node-1", "node-2");
  }

  @Test
  void aDamagedJournalRefusesTheStartAndNamesTheFile() throws Exception {
    recovered();
    announceTwoNodes();
    await().atMost(TIMEOUT).until(() -> !world.published().isNone());
    stop();
    byte[] bytes = Files.readAllBytes(journal());
    bytes[bytes.length / 2] ^= 1;
    Files.write(journal(), bytes, StandardOpenOption.TRUNCATE_EXISTING);
    start();
    Throwable failure = world.recovery.handle((state, cause) -> cause).get(60, TimeUnit.SECONDS);
    assertThat(failure).isNotNull();
    assertThat(rootMessage(failure)).contains("sentinel-1.journal is damaged at byte");
  }

  private static String rootMessage(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.getMessage();
  }
}
