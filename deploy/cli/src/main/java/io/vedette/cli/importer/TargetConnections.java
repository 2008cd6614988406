package io.vedette.cli.importer;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Distributes commands over several connections to the target, preserving the order for each key.
 * Not thread-safe.
 */
final class TargetConnections implements Closeable {
  private static final int LANES = 4;
  private static final byte[] SELECT = "SELECT".getBytes(StandardCharsets.US_ASCII);

  private final List<TargetPipeline> connections = new ArrayList<>();

  TargetConnections(Address database, ClientAccess access) {
    try {
      for (int i = 0; i < LANES; i++) {
        connections.add(new TargetPipeline(database, access));
      }
    } catch (IOException e) {
      close();
      throw new ClusterException(
          "cannot connect to the target at " + database + ": " + e.getMessage(), e);
    }
  }

  /** The connection for commands that concern more than a key. */
  TargetPipeline first() {
    return connections.getFirst();
  }

  TargetPipeline of(byte[] key) {
    return connections.get(Math.floorMod(Arrays.hashCode(key), LANES));
  }

  void select(int index) {
    byte[] text = Integer.toString(index).getBytes(StandardCharsets.US_ASCII);
    connections.forEach(lane -> lane.send(SELECT, text));
  }

  /** Returns when everything was executed. */
  void drain() {
    connections.forEach(TargetPipeline::drain);
  }

  @Override
  public void close() {
    for (TargetPipeline lane : connections) {
      try {
        lane.close();
      } catch (IOException _) {
        // Nothing is expected of it any more.
      }
    }
  }
}
