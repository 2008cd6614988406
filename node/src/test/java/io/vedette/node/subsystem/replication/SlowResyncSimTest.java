package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.type.Types;
import io.vedette.testkit.Seeds;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a full resync during which the master writes much more than a replica may lag. */
class SlowResyncSimTest {
  private static final long LIMIT_BYTES = 1 << 20;

  private ReplicationSimulation world;
  private SimCopy master;
  private SimCopy replica;
  private long throttledMs;

  private void resyncUnderLoad(long seed, long maxSpillBytes) {
    world = new ReplicationSimulation(seed);
    master = world.addCopy(1);
    replica = world.addCopy(2);
    master.maxSpillBytes = maxSpillBytes;
    master.replication.settings().outputLimit = new OutputBufferLimit(LIMIT_BYTES, 0, 0);
    master.replication.becomeMaster(1);
    for (int i = 0; i < 1_500; i++) {
      write("old" + i, 2_000);
    }
    replica.replication.follow(master.endpoint, 1, world.nowMs);
    for (int ms = 0; ms < 20_000; ms++) {
      if (master.replication.replicas().throttlesWrites()) {
        throttledMs++;
      } else {
        write("new" + ms % 50, 150);
      }
      world.run(1);
    }
    world.run(25_000);
    assertThat(master.replication.replicas().fullResyncs()).as("seed %d", seed).isOne();
    assertThat(replica.replication.offset()).isEqualTo(master.replication.offset());
    assertThat(replica.keyspace.digest(Types::value))
        .isEqualTo(master.keyspace.digest(Types::value));
  }

  private void write(String key, int length) {
    byte[] value = new byte[length / 2];
    world.random.nextBytes(value);
    master.write(world.random.nextInt(4), key, HexFormat.of().formatHex(value));
    master.replication.afterBatch();
  }

  static long[] seeds() {
    return Seeds.range(1, 3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theStreamWaitsInAFileAndWritersAreNotSlowed(long seed) {
    resyncUnderLoad(seed, Long.MAX_VALUE);
    assertThat(master.spilledBytes).isGreaterThan(LIMIT_BYTES);
    assertThat(throttledMs).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 200_000})
  void withoutDiskSpaceWritersAreSlowedButNotStopped(long maxSpillBytes) {
    resyncUnderLoad(1, maxSpillBytes);
    assertThat(throttledMs).isBetween(1L, 16_000L);
  }
}
