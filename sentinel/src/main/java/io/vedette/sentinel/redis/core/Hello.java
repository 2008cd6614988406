package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;

/**
 * The hello message that sentinels exchange on the {@value #CHANNEL} channel of each server.
 *
 * @param epoch the highest epoch that the sender knows
 * @param configEpoch the epoch in which the master was appointed
 */
record Hello(
    Endpoint sentinel, String runId, long epoch, String name, Endpoint master, long configEpoch) {
  static final String CHANNEL = "__sentinel__:hello";

  private static final int FIELDS = 8;

  static Optional<Hello> parse(String text) {
    String[] fields = text.split(",");
    if (fields.length != FIELDS) {
      return Optional.empty();
    }
    Endpoint sentinel = ReplicationStatus.endpoint(fields[0], fields[1]);
    Endpoint master = ReplicationStatus.endpoint(fields[5], fields[6]);
    try {
      return sentinel == null || master == null
          ? Optional.empty()
          : Optional.of(
              new Hello(
                  sentinel,
                  fields[2],
                  Long.parseLong(fields[3]),
                  fields[4],
                  master,
                  Long.parseLong(fields[7])));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return String.join(
        ",",
        sentinel.host(),
        Integer.toString(sentinel.port()),
        runId,
        Long.toString(epoch),
        name,
        master.host(),
        Integer.toString(master.port()),
        Long.toString(configEpoch));
  }
}
