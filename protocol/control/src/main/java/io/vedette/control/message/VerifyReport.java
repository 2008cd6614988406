package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * A copy's progress or result for a mark in its master's stream, at which the copies are compared.
 *
 * @param progress grows while the copy works
 * @param detail why the copy has failed, or how its append-only file is damaged
 * @param buckets the sums of the keys' digests; empty until the copy has finished
 * @param samples the keys that the mark has asked for
 */
public record VerifyReport(
    Endpoint from,
    String shard,
    String node,
    long mark,
    State state,
    long progress,
    String detail,
    long keys,
    List<Long> buckets,
    List<Sample> samples)
    implements ToMember {
  /** The last three states mean that the copy has all digests. */
  public enum State {
    RUNNING,
    FAILED,
    AOF_NOT_READ,
    AOF_LOADS,
    AOF_DAMAGED
  }

  /** A key, with its name as escaped text. */
  public record Sample(long keyHash, long digest, String name) {}

  static void write(WireWriter out, VerifyReport report) {
    out.writeString(report.shard);
    out.writeString(report.node);
    out.writeFixedLong(report.mark);
    out.writeByte(report.state.ordinal());
    out.writeLong(report.progress);
    out.writeString(report.detail);
    out.writeLong(report.keys);
    out.writeList(report.buckets, WireWriter::writeFixedLong);
    out.writeList(
        report.samples,
        (to, sample) -> {
          to.writeFixedLong(sample.keyHash);
          to.writeFixedLong(sample.digest);
          to.writeString(sample.name);
        });
  }

  static VerifyReport read(Endpoint from, WireReader in) {
    return new VerifyReport(
        from,
        in.readString(),
        in.readString(),
        in.readFixedLong(),
        MemberMessages.constant(State.values(), in.readByte()),
        in.readLong(),
        in.readString(),
        in.readLong(),
        in.readList(WireReader::readFixedLong),
        in.readList(it -> new Sample(it.readFixedLong(), it.readFixedLong(), it.readString())));
  }
}
