package io.vedette.control.message;

import java.util.List;
import java.util.Optional;

/**
 * What a proxy's clients get.
 *
 * @param isPaused whether CLIENT PAUSE holds commands in the proxy
 * @param total covers all commands, also those for several shards
 * @param shards the shards that had commands in the last interval
 * @param ongoing the outage that clients suffer now
 * @param outages the outage that has not ended yet, and some earlier ones
 */
public record ServiceReport(
    int clients,
    boolean isPaused,
    Traffic total,
    List<Traffic> shards,
    Optional<Outage> ongoing,
    List<Outage> outages) {
  public static final ServiceReport NONE =
      new ServiceReport(
          0, false, new Traffic("", 0, 0, 0, 0, 0), List.of(), Optional.empty(), List.of());

  /**
   * The commands for one shard, or for all of them. The counts start with the process, and the
   * times cover about the last second. Blocking is not counted as waiting.
   *
   * @param failedCommands those that have failed through the database's fault
   * @param oldestWaitMs how long the oldest unanswered command has been waiting
   */
  public record Traffic(
      String shard,
      long commands,
      long failedCommands,
      long oldestWaitMs,
      long p50Micros,
      long p99Micros) {
    private static void write(WireWriter out, Traffic traffic) {
      out.writeString(traffic.shard);
      out.writeLong(traffic.commands);
      out.writeLong(traffic.failedCommands);
      out.writeLong(traffic.oldestWaitMs);
      out.writeLong(traffic.p50Micros);
      out.writeLong(traffic.p99Micros);
    }

    private static Traffic read(WireReader in) {
      return new Traffic(
          in.readString(),
          in.readLong(),
          in.readLong(),
          in.readLong(),
          in.readLong(),
          in.readLong());
    }
  }

  public ServiceReport {
    shards = List.copyOf(shards);
    outages = List.copyOf(outages);
  }

  void write(WireWriter out) {
    out.writeLong(clients);
    out.writeBoolean(isPaused);
    Traffic.write(out, total);
    out.writeList(shards, Traffic::write);
    out.writeList(ongoing.stream().toList(), Outage::write);
    out.writeList(outages, Outage::write);
  }

  static ServiceReport read(WireReader in) {
    return new ServiceReport(
        in.readInt(),
        in.readBoolean(),
        Traffic.read(in),
        in.readList(Traffic::read),
        in.readList(Outage::read).stream().findAny(),
        in.readList(Outage::read));
  }
}
