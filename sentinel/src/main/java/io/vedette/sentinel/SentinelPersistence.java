package io.vedette.sentinel;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.journal.FileJournal;
import io.vedette.sentinel.journal.FileSnapshotStore;
import io.vedette.sentinel.journal.LedgerSerializer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Configures Akka Persistence to store a sentinel's votes and topologies in its data directory. */
public final class SentinelPersistence {
  private static final String JOURNAL = "vedette.journal";
  private static final String SNAPSHOTS = "vedette.snapshot-store";
  private static final String DISPATCHER = "vedette.journal-dispatcher";

  private SentinelPersistence() {}

  /** Returns the Akka settings for the journal, the snapshot store and their dedicated thread. */
  public static Config config(Path dir) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("akka.persistence.journal.plugin", JOURNAL);
    settings.put("akka.persistence.snapshot-store.plugin", SNAPSHOTS);
    settings.put(JOURNAL + ".class", FileJournal.class.getName());
    settings.put(JOURNAL + ".plugin-dispatcher", DISPATCHER);
    settings.put(JOURNAL + ".replay-dispatcher", DISPATCHER);
    // The directory lock rules out concurrent writers, so fail if replay finds any.
    settings.put(JOURNAL + ".replay-filter.mode", "fail");
    settings.put(JOURNAL + ".dir", dir.toString());
    // Wait for a slow or full disk, because Akka treats a write timeout as a permanent failure.
    settings.put(JOURNAL + ".circuit-breaker.call-timeout", "100d");
    settings.put(SNAPSHOTS + ".circuit-breaker.call-timeout", "100d");
    settings.put(SNAPSHOTS + ".class", FileSnapshotStore.class.getName());
    settings.put(SNAPSHOTS + ".plugin-dispatcher", DISPATCHER);
    settings.put(SNAPSHOTS + ".dir", dir.toString());
    settings.put("akka.actor.serializers.vedette-ledger", LedgerSerializer.class.getName());
    for (Class<?> persisted : List.of(LedgerEvent.class, LedgerState.class)) {
      settings.put(
          "akka.actor.serialization-bindings.\"" + persisted.getName() + "\"", "vedette-ledger");
    }
    settings.put(DISPATCHER + ".type", "PinnedDispatcher");
    settings.put(DISPATCHER + ".executor", "thread-pool-executor");
    return ConfigFactory.parseMap(settings);
  }
}
