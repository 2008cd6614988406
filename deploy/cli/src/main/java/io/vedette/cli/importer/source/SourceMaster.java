package io.vedette.cli.importer.source;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.replication.StreamImport;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.MonotonicClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;

/** One master of the source, and what the import needs to know about it. */
public final class SourceMaster implements StreamImport.Source, AutoCloseable {
  private static final int SAMPLE_INTERVAL_MS = 50;

  private final ReconnectingClient client;
  private final BitSet slots;
  private final boolean isOnlyMaster;
  private final WriteTimeline timeline = new WriteTimeline();

  /** Samples the replication offset; null unless the master replicates relative TTLs. */
  private volatile ReconnectingClient sampler;

  /**
   * @param slots its slots in a Redis Cluster; null if it is not part of one
   */
  SourceMaster(ReconnectingClient client, BitSet slots, boolean isOnlyMaster) {
    this.client = client;
    this.slots = slots;
    this.isOnlyMaster = isOnlyMaster;
  }

  public ReconnectingClient client() {
    return client;
  }

  public ImportEndpoint endpoint() {
    return client.endpoint();
  }

  @Override
  public boolean isOnlyMaster() {
    return isOnlyMaster;
  }

  public boolean owns(String key) {
    return slots == null || slots.get(slotOf(key));
  }

  /** Returns a number that is equal for keys that one transaction may read. */
  public int slotOf(String key) {
    return slots == null ? 0 : KeyPlacement.DEFAULT.slotOf(Latin1.bytes(key));
  }

  @Override
  public List<String> keysOf(byte[][] command) {
    List<String> request = new ArrayList<>(List.of("COMMAND", "GETKEYS"));
    Arrays.stream(command).map(Latin1::text).forEach(request::add);
    Reply keys = client.ask(0, List.of(request)).getFirst();
    if (keys.items().isEmpty()) {
      throw new ClusterException(
          endpoint()
              + " executed the unknown command "
              + Latin1.text(command[0])
              + " and did not report its keys ("
              + keys.text()
              + "); use --scan");
    }
    return keys.items().stream().map(Reply::text).toList();
  }

  /** Starts to record when writes are executed, if the master replicates relative TTLs. */
  public void startTimeline() {
    if (client.info("server").getOrDefault("redis_version", "").matches("[0-6]\\..*")) {
      sampler = new ReconnectingClient(endpoint());
      sample();
      Thread.startVirtualThread(this::sampleUntilClosed);
    }
  }

  private void sampleUntilClosed() {
    try {
      while (true) {
        PollSleep.ms(SAMPLE_INTERVAL_MS);
        sample();
      }
    } catch (ClusterException _) {
      // Without samples, the age of later writes is unknown, and their keys are copied again.
    }
  }

  private void sample() {
    long requestMs = MonotonicClock.nowMs();
    timeline.record(sampler.replicationOffset(), requestMs, MonotonicClock.nowMs());
  }

  @Override
  public OptionalLong ageMs(long offset) {
    return sampler == null ? OptionalLong.of(0) : timeline.ageMs(offset, MonotonicClock.nowMs());
  }

  /** Releases what was recorded about writes that have been applied. */
  public void onApplied(long offset) {
    timeline.forgetBefore(offset);
  }

  @Override
  public void close() {
    client.close();
    if (sampler != null) {
      sampler.close();
    }
  }
}
