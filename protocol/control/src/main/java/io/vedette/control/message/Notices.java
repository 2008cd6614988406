package io.vedette.control.message;

import io.vedette.transport.tls.Tls;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a process reports about itself for the operator, apart from its health.
 *
 * @param warnings phrases that are shown after the process's name
 * @param certificateDays whole days until its TLS certificate or CA expires; empty without TLS
 * @param unreachableShards the shards whose masters do not answer this proxy
 * @param isTakingOver whether the proxy that this one replaces still serves the clients
 * @param service what a proxy's clients get
 */
public record Notices(
    List<String> warnings,
    OptionalLong certificateDays,
    List<String> unreachableShards,
    ProcessRelease release,
    boolean isTakingOver,
    ServiceReport service) {
  public static final Notices NONE =
      new Notices(
          List.of(),
          OptionalLong.empty(),
          List.of(),
          ProcessRelease.OWN,
          false,
          ServiceReport.NONE);

  public Notices {
    warnings = List.copyOf(warnings);
    unreachableShards = List.copyOf(unreachableShards);
  }

  public Notices withUnreachableShards(List<String> shards) {
    return new Notices(warnings, certificateDays, shards, release, isTakingOver, service);
  }

  public Notices withRelease(ProcessRelease other) {
    return new Notices(warnings, certificateDays, unreachableShards, other, isTakingOver, service);
  }

  public Notices withTakingOver(boolean isStillTakingOver) {
    return new Notices(
        warnings, certificateDays, unreachableShards, release, isStillTakingOver, service);
  }

  public Notices withService(ServiceReport report) {
    return new Notices(warnings, certificateDays, unreachableShards, release, isTakingOver, report);
  }

  /** Returns the notices of this process. */
  public static Notices ofProcess(List<String> warnings) {
    return new Notices(
        warnings,
        Tls.ofMember().certificateDaysLeft().stream()
            .mapToLong(days -> (long) Math.floor(days))
            .findAny(),
        List.of(),
        ProcessRelease.OWN,
        false,
        ServiceReport.NONE);
  }

  void write(WireWriter out) {
    out.writeList(warnings, WireWriter::writeString);
    out.writeBoolean(certificateDays.isPresent());
    certificateDays.ifPresent(out::writeFixedLong);
    out.writeList(unreachableShards, WireWriter::writeString);
    release.write(out);
    out.writeBoolean(isTakingOver);
  }

  static Notices read(WireReader in) {
    return new Notices(
        in.readList(WireReader::readString),
        in.readBoolean() ? OptionalLong.of(in.readFixedLong()) : OptionalLong.empty(),
        in.readList(WireReader::readString),
        ProcessRelease.read(in),
        in.readBoolean(),
        ServiceReport.NONE);
  }
}
