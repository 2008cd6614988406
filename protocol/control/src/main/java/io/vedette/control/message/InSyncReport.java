package io.vedette.control.message;

import java.util.List;

/**
 * What a master knows about its replicas, from which the sentinels choose the voters under {@code
 * confirm-writes in-sync}. A replica that has only just disconnected, or is slow but makes
 * progress, is in neither list.
 *
 * @param minCopies the smallest allowed number of voters; 0 if no voter may be excluded
 * @param lagging the nodes whose replicas owe an acknowledgment and have stopped making progress
 * @param caughtUp the nodes whose replicas are connected and acknowledge in time
 * @param isWriteWaiting whether a write waits for the voters, or was just refused for lack of them
 * @param creatingAof the nodes whose replicas hold up a write, because they do not count until
 *     their AOF is complete. The last two fields end the encoding of a {@link HealthReport}
 */
public record InSyncReport(
    int minCopies,
    List<String> lagging,
    List<String> caughtUp,
    boolean isWriteWaiting,
    List<String> creatingAof) {
  /** The report of a replica, and of a master that does not use the policy. */
  public static final InSyncReport NONE =
      new InSyncReport(0, List.of(), List.of(), false, List.of());

  public InSyncReport {
    lagging = List.copyOf(lagging);
    caughtUp = List.copyOf(caughtUp);
    creatingAof = List.copyOf(creatingAof);
  }

  void writeTrailingFields(WireWriter out) {
    out.writeBoolean(isWriteWaiting);
    if (!creatingAof.isEmpty()) {
      out.writeList(creatingAof, WireWriter::writeString);
    }
  }

  InSyncReport readTrailingFields(WireReader in) {
    return new InSyncReport(
        minCopies,
        lagging,
        caughtUp,
        in.readBoolean(),
        in.hasMore() ? in.readList(WireReader::readString) : List.of());
  }

  void write(WireWriter out) {
    out.writeLong(minCopies);
    out.writeList(lagging, WireWriter::writeString);
    out.writeList(caughtUp, WireWriter::writeString);
  }

  static InSyncReport read(WireReader in) {
    return new InSyncReport(
        in.readInt(),
        in.readList(WireReader::readString),
        in.readList(WireReader::readString),
        true,
        List.of());
  }
}
