package io.vedette.store.client;

import io.vedette.store.command.ClientKind;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output buffer limits for each client class, {@code client-output-buffer-limit}. */
public record OutputLimits(
    OutputBufferLimit normal, OutputBufferLimit replica, OutputBufferLimit pubsub) {
  private static final long SHARED_BYTES = 256L << 20;
  private static final OutputBufferLimit NONE = new OutputBufferLimit(0, 0, 0);

  /** Redis's defaults. */
  public static final OutputLimits DEFAULT =
      new OutputLimits(
          NONE, OutputBufferLimit.REPLICA, new OutputBufferLimit(32L << 20, 8L << 20, 60_000));

  /** Parses the result of {@link #toText}. */
  public static OutputLimits parse(String text) {
    long[] n = Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
    return new OutputLimits(
        new OutputBufferLimit(n[0], n[1], n[2]),
        OutputBufferLimit.REPLICA,
        new OutputBufferLimit(n[3], n[4], n[5]));
  }

  /** Returns the limits of clients in the form in which a master sends them to a proxy. */
  public String toText() {
    return Stream.of(normal, pubsub)
        .map(limit -> limit.hardBytes() + " " + limit.softBytes() + " " + limit.softMs())
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the limit of a proxy's subscription connection. The proxy applies {@link #pubsub} to
   * each of its clients, so a burst or a large message closes only their connections.
   */
  public OutputBufferLimit sharedPubsub() {
    long hardBytes = pubsub.hardBytes() == 0 ? 0 : Math.max(pubsub.hardBytes(), SHARED_BYTES);
    return new OutputBufferLimit(hardBytes, pubsub.softBytes(), pubsub.softMs());
  }

  /**
   * Returns the limit for a kind of connection. Replication links have none here: the replica limit
   * applies to the lag in the replication stream instead.
   */
  public OutputBufferLimit of(ClientKind kind) {
    return switch (kind) {
      case NORMAL -> normal;
      case PUBSUB -> pubsub;
      case REPLICA, MASTER -> NONE;
    };
  }
}
