package io.vedette.node.subsystem.replication.master;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import java.nio.charset.StandardCharsets;

/**
 * Tells an importing shard whether the shard that gives slots away keeps data on disk. It travels
 * in the replication stream as {@code REPLCONF capa}, which Redis and older releases ignore.
 */
public enum SourcePersistence {
  /** Not announced yet, or the source runs an older release. */
  UNKNOWN,
  MEMORY_ONLY,
  ON_DISK;

  private static final String PREFIX = "vedette-source:";
  private static final int MAX_BYTES = 32;

  byte[] command() {
    return CommandText.of("REPLCONF", "capa", PREFIX + name());
  }

  /** Returns the state after a REPLCONF of the source's stream. {@link #ON_DISK} is final. */
  public SourcePersistence after(CommandBatch batch, int command) {
    if (this == ON_DISK || batch.argumentCount(command) != 3) {
      return this;
    }
    String text = new String(batch.copy(command, 2, MAX_BYTES), StandardCharsets.US_ASCII);
    if (text.equals(PREFIX + ON_DISK.name())) {
      return ON_DISK;
    }
    return text.equals(PREFIX + MEMORY_ONLY.name()) ? MEMORY_ONLY : this;
  }
}
