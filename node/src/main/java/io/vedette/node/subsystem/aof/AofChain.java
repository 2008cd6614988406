package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the chain of files (a base and its incremental files) that make up an append-only file:
 * the current manifest, the manifest that a rewrite prepares, and the total size. Sequence numbers
 * only increase, so a file name is never reused. Does no I/O.
 */
final class AofChain {
  private final String fileName;

  /** The active manifest, unless {@link #draft} is set. */
  private AofManifest manifest = AofManifest.empty();

  /** Whether the manifest starts a new chain and is not on disk yet. */
  private boolean draft = true;

  private AofFile nextBase;

  /** The highest incremental file number allocated, even if that file was never created. */
  private long takenIncrement;

  private long baseBytes;
  private long earlierIncrementBytes;
  private long openIncrementBytes;
  private long sizeAfterRewrite;

  AofChain(String fileName) {
    this.fileName = fileName;
  }

  /** Whether the manifest is on disk, so that its files would be loaded. */
  boolean isManifestCommitted() {
    return !draft;
  }

  /** Adopts the manifest read at startup and the sizes of its files. */
  void recovered(AofManifest read, long ofBase, long ofIncrements, long ofLast) {
    manifest = read.withHistory(List.of());
    draft = false;
    baseBytes = ofBase;
    earlierIncrementBytes = ofIncrements - ofLast;
    openIncrementBytes = ofLast;
    // The size after the last rewrite is not stored, and the current one would hide all growth.
    sizeAfterRewrite = ofBase;
  }

  /** Skips the sequence numbers that files in the directory use. */
  void skipTo(AofManifest replaced) {
    long base = Math.max(manifest.lastBaseSequence(), replaced.lastBaseSequence());
    long increment = Math.max(manifest.lastIncrementSequence(), replaced.lastIncrementSequence());
    manifest =
        new AofManifest(
            manifest.base(), manifest.history(), manifest.increments(), base, increment);
  }

  /** Starts an empty chain that continues the sequence numbers. */
  void startOver() {
    long base = Math.max(manifest.lastBaseSequence(), nextBase == null ? 0 : nextBase.sequence());
    manifest =
        new AofManifest(
            Optional.empty(), List.of(), List.of(), base, manifest.lastIncrementSequence());
    draft = true;
    baseBytes = 0;
    earlierIncrementBytes = 0;
    openIncrementBytes = 0;
  }

  /** Allocates the base file for a new rewrite. */
  AofFile takeBase() {
    if (nextBase != null && nextBase.sequence() > manifest.lastBaseSequence()) {
      // Skip this sequence number, because a failed rewrite may have left a file that uses it.
      manifest =
          new AofManifest(
              manifest.base(),
              manifest.history(),
              manifest.increments(),
              nextBase.sequence(),
              manifest.lastIncrementSequence());
    }
    nextBase = manifest.nextBase(fileName);
    return nextBase;
  }

  /** Returns the manifest with one more incremental file, to activate once that file exists. */
  AofManifest takeIncrement() {
    long last = Math.max(takenIncrement, manifest.lastIncrementSequence());
    AofManifest next =
        new AofManifest(
                manifest.base(),
                manifest.history(),
                manifest.increments(),
                manifest.lastBaseSequence(),
                last)
            .withNextIncrement(fileName);
    takenIncrement = next.lastIncrementSequence();
    return next;
  }

  /** Records that a new incremental file has been started, and adopts its manifest. */
  void continued(AofManifest with, long headBytes) {
    manifest = with;
    earlierIncrementBytes += openIncrementBytes;
    openIncrementBytes = headBytes;
  }

  /** Returns the manifest after the rewrite: the new base and the newest incremental file. */
  AofManifest rewritten() {
    return manifest.withBase(nextBase, 1);
  }

  /** Records that the rewritten manifest is active. */
  void installed(AofManifest rewritten, long ofBase) {
    manifest = rewritten.withHistory(List.of());
    draft = false;
    baseBytes = ofBase;
    earlierIncrementBytes = 0;
    sizeAfterRewrite = size();
  }

  /** Records the new size of the open incremental file. */
  void grown(long toBytes) {
    openIncrementBytes = toBytes;
  }

  /** Bytes of all files. */
  long size() {
    return baseBytes + earlierIncrementBytes + openIncrementBytes;
  }

  /** Returns the total size in bytes after the last rewrite; after a restart, the base's size. */
  long sizeAfterRewrite() {
    return sizeAfterRewrite;
  }
}
