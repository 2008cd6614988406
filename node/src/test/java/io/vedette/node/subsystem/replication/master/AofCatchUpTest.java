package io.vedette.node.subsystem.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationDirectives;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the partial resync of a replica whose missing bytes remain only in the append-only file.
 */
class AofCatchUpTest {
  private static final long SESSION = 7;
  private static final String HOST = "127.0.0.1";

  private final List<String> calls = new ArrayList<>();

  private final Replication replication = replication();

  private Replication replication() {
    ReplicationSettings settings =
        ReplicationDirectives.take(new ConfigSet(Directives.of()), new ReplicationSettings());
    settings.backlogBytes = ReplicationLog.MIN_BACKLOG_BYTES;
    Keyspace keyspace = new Keyspace(1, new Random(1), (database, key) -> {});
    return new Replication(
        "r".repeat(40),
        settings,
        keyspace,
        new KeyspaceSnapshots(keyspace, () -> true, () -> 0),
        new Nothing(),
        port(),
        new Random(2));
  }

  /** Returns a fake port that records its calls and those of its readers. */
  private ReplicationPort port() {
    return (ReplicationPort)
        Proxy.newProxyInstance(
            ReplicationPort.class.getClassLoader(),
            new Class<?>[] {ReplicationPort.class},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return switch (method.getName()) {
                case "readFiles" -> fileFeed();
                case "openReplicaLink" -> link();
                default -> null;
              };
            });
  }

  private ReplicationPort.FileFeed fileFeed() {
    return new ReplicationPort.FileFeed() {
      @Override
      public void pull() {
        calls.add("pull");
      }

      @Override
      public void stop() {
        calls.add("stop reading");
      }
    };
  }

  private ChildActorsAdapter.Child<ReplicaLinkMessage> link() {
    return message -> {
      calls.add(message.getClass().getSimpleName());
    };
  }

  @BeforeEach
  void memoryBeginsLate() {
    writeMuch();
    assertThat(replication.log().firstOffset()).isPositive();
    replication
        .replicas()
        .backlogFiles(() -> Optional.of(new AofLocation(Path.of("dir"), "aof", true)));
    calls.clear();
  }

  /** Writes several times more than the in-memory log retains. */
  private void writeMuch() {
    byte[] value = new byte[64 * 1024];
    for (int i = 0; i < 64; i++) {
      replication.appendCommand(0, "SET".getBytes(StandardCharsets.US_ASCII), value, value);
    }
  }

  private Optional<Refusal> psync() {
    return replication
        .requests()
        .psync(SESSION, HOST, NullSocket.INSTANCE, replication.history().id(), 1, 1_000);
  }

  @Test
  void readsNoFasterThanTheLinkSendsAndThenStreamsTheLog() {
    assertThat(psync()).isEmpty();
    assertThat(calls).containsExactly("openReplicaLink", "readFiles");
    read(new BacklogEvent.Covered(SESSION));
    assertThat(calls).containsSubsequence("Continue", "pull");
    calls.clear();
    int first = (int) ConnectedReplica.MAX_UNSENT_BYTES;
    read(new BacklogEvent.Piece(SESSION, new byte[first]));
    assertThat(calls).containsExactly("Payload");
    replication.on(new ReplicationMessage.PayloadSent(SESSION, first), 1_001);
    read(new BacklogEvent.Piece(SESSION, new byte[(int) replication.log().firstOffset() - first]));
    assertThat(calls).containsExactly("Payload", "pull", "Payload", "stop reading", "StreamLog");
  }

  @Test
  void aPeerThatStopsReadingItsPayloadIsDisconnected() {
    psync();
    read(new BacklogEvent.Covered(SESSION));
    read(new BacklogEvent.Piece(SESSION, new byte[2 * (int) ConnectedReplica.MAX_UNSENT_BYTES]));
    long timeoutMs = replication.settings().timeoutMs;
    replication.tick(2_000);
    replication.on(new ReplicationMessage.PayloadSent(SESSION, 1), timeoutMs);
    replication.tick(timeoutMs);
    replication.tick(timeoutMs + 3_000);
    assertThat(calls).doesNotContain("Close");
    replication.tick(2 * timeoutMs + 1);
    assertThat(calls).contains("Close");
  }

  private void read(BacklogEvent event) {
    replication.on(new ReplicationMessage.BacklogRead(event), 1_001);
  }

  @Test
  void aDisconnectDuringCatchUpReleasesTheReaderAndTheLog() {
    assertThat(psync()).isEmpty();
    replication.disconnected(SESSION);
    read(new BacklogEvent.Covered(SESSION));
    assertThat(calls).endsWith("stop reading", "Close");
    long before = replication.log().firstOffset();
    writeMuch();
    assertThat(replication.log().firstOffset()).as("no reader holds it").isGreaterThan(before);
  }

  private static final class Nothing implements ReplicatedCommandExecutor {
    @Override
    public boolean supports(CommandBatch batch, int command) {
      return true;
    }

    @Override
    public void execute(CommandBatch batch, int command, int database) {
      throw new AssertionError("this is a master");
    }
  }
}
