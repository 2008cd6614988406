package io.vedette.node.subsystem.recovery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.snapshot.KnownSnapshots;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.ShardOrigin;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy belongs to {@code shard-0}. Key {@code b} is in slot 3300, and {@code a} in 15495. */
class DataFileGuardTest {
  private final ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));
  private final Keyspace keyspace = new Keyspace(16, new Random(1), (_, _) -> {});
  private final List<String> failures = new ArrayList<>();
  private final DataFileGuard guard = new DataFileGuard("db", "shard-0", keyspace, failures::add);

  @TempDir private Path directory;

  private static Topology topology(int shards, long epoch, int handovers) {
    Endpoint at = new Endpoint("127.0.0.1", 7000);
    List<CopyLocation> copies = List.of(new CopyLocation("n", at, at));
    return new Topology(
        new TopologyVersion(epoch, 1),
        IntStream.range(0, shards)
            .mapToObj(i -> new Shard("shard-" + i, SlotSet.even(i, shards), epoch, "n", 1, copies))
            .toList(),
        List.of(),
        handovers);
  }

  private static Map<String, String> origin(
      String database, int index, int shards, long epoch, int handovers) {
    ShardOrigin origin =
        new ShardOrigin(
            database,
            "shard-" + index,
            epoch,
            handovers,
            SlotSet.even(index, shards),
            KeyPlacement.DEFAULT);
    return Map.of(ShardOrigin.FIELD, origin.format(), "vedette-epoch", Long.toString(epoch));
  }

  private boolean start(Topology topology, Map<String, String> fields, String... keys)
      throws Exception {
    write("dump.rdb", fields, keys);
    return load(guard, topology);
  }

  private Path write(String name, Map<String, String> fields, String... keys) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, true);
    out.writeHeader();
    fields.forEach(out::writeAux);
    out.selectDatabase(3, keys.length, 0);
    for (String key : keys) {
      out.string(key.getBytes(US_ASCII), 0, 1, new byte[1], 0, 1, RdbFormat.NO_EXPIRY);
    }
    out.finish();
    return Files.write(directory.resolve(name), bytes.toByteArray());
  }

  private void save(Map<String, String> fields, String... keys) throws Exception {
    KnownSnapshots.install(write("temp.rdb", fields, keys), directory.resolve("dump.rdb"));
  }

  private boolean load(DataFileGuard started, Topology topology) throws Exception {
    started.admit(topology);
    LoadRequest request = CopyRecovery.files(directory, config, true).orElseThrow();
    RecoveredState data = new DataLoader(request, LoadObserver.NO_OP).load();
    keyspace.adopt(data.keyspace());
    return started.admit(request.files().loadedFrom(data), data);
  }

  private void assertRefused(String mismatch) {
    assertThat(guard.admit(topology(1, 99, 99))).as("a later topology").isFalse();
    assertThat(failures)
        .singleElement()
        .asString()
        .contains(directory.resolve("dump.rdb").toString(), mismatch, "vedette restore");
  }

  @Test
  void refusesARedisFileWithKeysOfOtherShards() throws Exception {
    assertThat(start(topology(2, 1, 0), Map.of(), "a", "b")).isFalse();
    assertRefused("1 of its 2 keys are in other slots, but shard-0 owns slots 0-8191");
  }

  @Test
  void acceptsARedisFileWithKeysOfThisShardOnly() throws Exception {
    assertThat(start(topology(2, 1, 0), Map.of(), "b")).isTrue();
  }

  @Test
  void acceptsAnyRedisFileInADatabaseWithOneShard() throws Exception {
    assertThat(start(topology(1, 1, 0), Map.of(), "a", "b")).isTrue();
  }

  @Test
  void refusesABackupOfMoreSlots() throws Exception {
    assertThat(start(topology(3, 5, 2), Map.of(CutFields.SLOTS, "0-8191"), "b")).isFalse();
    assertRefused("it is a backup of slots 0-8191, but shard-0 owns slots 0-");
  }

  @Test
  void refusesABackupOfFewerSlots() throws Exception {
    assertThat(start(topology(1, 5, 2), Map.of(CutFields.SLOTS, "0-8191"), "b")).isFalse();
    assertRefused("but shard-0 owns slots 0-16383");
  }

  @Test
  void acceptsABackupOfTheSameSlotsWithKeysOfDirectClients() throws Exception {
    assertThat(start(topology(2, 1, 0), Map.of(CutFields.SLOTS, "0-8191"), "a", "b")).isTrue();
  }

  @Test
  void acceptsAFileThatThisShardWroteBeforeAMigration() throws Exception {
    assertThat(start(topology(2, 5, 1), origin("db", 0, 1, 1, 0), "a", "b")).isTrue();
    assertThat(guard.origin())
        .contains(new ShardOrigin("db", "shard-0", 5, 1, SlotSet.even(0, 2), KeyPlacement.DEFAULT));
  }

  @Test
  void acceptsAFileOfAnEarlierRelease() throws Exception {
    assertThat(start(topology(2, 5, 1), Map.of("vedette-epoch", "1"), "a", "b")).isTrue();
  }

  @Test
  void refusesAnotherShardsFile() throws Exception {
    assertThat(start(topology(2, 5, 1), origin("db", 1, 2, 1, 0), "a")).isFalse();
    assertRefused("it belongs to shard-1 of 'db'; it was written for slots 8192-16383");
  }

  @Test
  void refusesAFileFromADifferentDatabaseWithDifferentSlots() throws Exception {
    assertThat(start(topology(2, 5, 1), origin("other", 0, 1, 1, 0), "a")).isFalse();
    assertRefused("it belongs to shard-0 of 'other'");
  }

  @Test
  void refusesAFileWithDifferentSlotsIfNoMigrationOccurred() throws Exception {
    assertThat(start(topology(2, 1, 0), origin("db", 0, 3, 7, 0), "b")).isFalse();
    assertRefused("it was written for slots 0-");
  }

  @Test
  void waitsForANewerTopologyIfTheFileHasSeenMoreMigrations() throws Exception {
    assertThat(start(topology(2, 1, 0), origin("db", 0, 3, 7, 2), "b")).isTrue();
    assertThat(guard.origin().orElseThrow().slots()).isEqualTo(SlotSet.even(0, 3));
    assertThat(guard.admit(topology(3, 7, 2))).isTrue();
    assertThat(failures).isEmpty();
  }

  @Test
  void refusesAFileWithMoreMigrationsOnceTheEpochHasCaughtUp() throws Exception {
    assertThat(start(topology(2, 1, 0), origin("db", 0, 3, 7, 2), "b")).isTrue();
    assertThat(guard.admit(topology(2, 8, 0))).isFalse();
    assertRefused("it was written for slots 0-");
  }

  @Test
  void checksAFileThatIsLoadedBeforeTheFirstTopology() throws Exception {
    assertThat(start(Topology.none(), Map.of(), "a")).isTrue();
    assertThat(guard.origin()).isEmpty();
    assertThat(guard.admit(topology(2, 1, 0))).isFalse();
    assertRefused("1 of its 1 keys");
  }

  @Test
  void acceptsItsLastSaveFromBeforeAMigration() throws Exception {
    save(origin("db", 0, 1, 1, 0), "a", "b");
    assertThat(load(guard, topology(2, 5, 1))).isTrue();
  }

  @Test
  void refusesAnEarlierSaveThatIsCopiedBackAfterAMigration() throws Exception {
    save(origin("db", 0, 1, 1, 0), "a", "b");
    byte[] earlier = Files.readAllBytes(directory.resolve("dump.rdb"));
    save(origin("db", 0, 2, 5, 1), "b");
    Files.write(directory.resolve("dump.rdb"), earlier);
    assertThat(load(guard, topology(2, 5, 1))).isFalse();
    assertRefused("it was written for slots 0-16383");
  }

  @Test
  void acceptsAnAdmittedFileAfterALaterMigration() throws Exception {
    assertThat(start(topology(1, 1, 0), Map.of(CutFields.SLOTS, "0-16383"), "a", "b")).isTrue();
    DataFileGuard restarted = new DataFileGuard("db", "shard-0", keyspace, failures::add);
    assertThat(load(restarted, topology(2, 5, 1))).isTrue();
  }

  @Test
  void refusesAFileOfTheSameSlotsUnderOtherRules() throws Exception {
    ShardOrigin origin =
        new ShardOrigin("db", "shard-0", 1, 0, SlotSet.even(0, 2), KeyPlacement.parse("rq:"));
    assertThat(start(topology(2, 1, 0), Map.of(ShardOrigin.FIELD, origin.format()), "a", "b"))
        .isFalse();
    assertRefused("1 of its 2 keys are in other slots");
  }

  @Test
  void refusesABackupOfTheSameSlotsUnderOtherRules() throws Exception {
    Map<String, String> fields = Map.of(CutFields.SLOTS, "0-8191", CutFields.PLACEMENT, "rq:");
    assertThat(start(topology(2, 1, 0), fields, "a", "b")).isFalse();
    assertRefused("1 of its 2 keys are in other slots");
  }

  @Test
  void recognizesItsOwnRulesOutsideAscii() throws Exception {
    KeyPlacement rules = KeyPlacement.parse("büro:");
    ShardOrigin origin = new ShardOrigin("db", "shard-0", 1, 0, SlotSet.even(0, 2), rules);
    assertThat(
            start(
                topology(2, 1, 0).withPlacement(rules),
                Map.of(ShardOrigin.FIELD, origin.format()),
                "a",
                "b"))
        .isTrue();
  }
}
