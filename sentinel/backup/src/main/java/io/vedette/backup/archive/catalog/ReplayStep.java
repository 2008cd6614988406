package io.vedette.backup.archive.catalog;

import java.util.List;
import java.util.Optional;

/**
 * What a shard of a standby must apply to reach its position in a cut.
 *
 * @param sharedBytes the offset up to which the archive has the shard's current data
 * @param base the snapshot that replaces that data; empty if the stream continues it
 * @param from the offset at which {@code stream} begins
 */
public record ReplayStep(
    ArchivedShard shard,
    long sharedBytes,
    Optional<BaseSnapshot> base,
    long from,
    long to,
    List<ShardReplay.Part> stream) {
  public long streamBytes() {
    return to - from;
  }
}
