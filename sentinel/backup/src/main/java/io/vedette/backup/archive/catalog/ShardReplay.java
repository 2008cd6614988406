package io.vedette.backup.archive.catalog;

import java.util.List;

/** A snapshot and the stream that leads from it to a shard's position in a cut. */
public record ShardReplay(ArchivedShard shard, BaseSnapshot base, List<Part> stream) {
  /** The bytes of a run between two stream offsets. */
  public record Part(StreamRun run, long from, long to) {}
}
