package io.vedette.cli.importer.source;

import java.util.stream.Stream;

/**
 * A source server's role and replication history, from {@code INFO replication}.
 *
 * @param masterAddress the server that a replica follows
 */
record SourceReplicationInfo(
    boolean isReplica, String masterAddress, String id, String previousId) {
  static SourceReplicationInfo parse(String info) {
    return new SourceReplicationInfo(
        field(info, "role:").equals("slave"),
        field(info, "master_host:") + ":" + field(info, "master_port:"),
        field(info, "master_replid:"),
        field(info, "master_replid2:"));
  }

  private static String field(String info, String prefix) {
    return info.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .findFirst()
        .orElse("");
  }

  /** Whether this server is a replica of the source, or was one until its promotion. */
  boolean isCopyOf(SourceReplicationInfo source) {
    boolean isSourceItself = !isReplica && id.equals(source.id);
    return !isSourceItself
        && Stream.of(id, previousId)
            .filter(own -> !own.matches("0*"))
            .anyMatch(own -> own.equals(source.id) || isReplica && own.equals(source.previousId));
  }

  boolean hasSameRoleAs(SourceReplicationInfo other) {
    return isReplica == other.isReplica && masterAddress.equals(other.masterAddress);
  }
}
