package io.vedette.protocol.aof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The manifest of a multi-part AOF. It lists at most one base file, the incremental files that
 * follow it, and replaced files that may be deleted.
 *
 * <p>The format is that of Redis 7. Vedette appends a comment with the CRC-64 of the preceding
 * text. A manifest without this comment is accepted, because Redis does not write it.
 *
 * @param base the base file; absent until the first rewrite
 * @param history the replaced files, oldest first
 * @param increments the incremental files, at least one if commands were ever written; new commands
 *     are appended to the last
 * @param lastBaseSequence the highest sequence number ever used for a base file; 0 if none
 * @param lastIncrementSequence the sequence number of the newest incremental file; 0 if none
 */
public record AofManifest(
    Optional<AofFile> base,
    List<AofFile> history,
    List<AofFile> increments,
    long lastBaseSequence,
    long lastIncrementSequence) {
  private static final String BASE_SUFFIX = ".base.rdb";
  private static final String INCREMENT_SUFFIX = ".incr.aof";

  public AofManifest {
    history = List.copyOf(history);
    increments = List.copyOf(increments);
  }

  public static AofManifest empty() {
    return new AofManifest(Optional.empty(), List.of(), List.of(), 0, 0);
  }

  /**
   * Parses a manifest.
   *
   * @throws AofException if the text is corrupt or not a manifest
   */
  public static AofManifest parse(byte[] text) throws AofException {
    return new AofManifestText(text).read();
  }

  /** Serializes the manifest, including its checksum. */
  public byte[] toBytes() {
    return AofManifestText.write(this);
  }

  /** Returns the manifest's file name for a value of {@code appendfilename}. */
  public static String fileName(String name) {
    return name + ".manifest";
  }

  /** Returns the files to load, in order. */
  public List<AofFile> toLoad() {
    List<AofFile> files = new ArrayList<>();
    base.ifPresent(files::add);
    files.addAll(increments);
    return files;
  }

  /** Returns the incremental file to which new commands are appended. */
  public Optional<AofFile> lastIncrement() {
    return increments.isEmpty() ? Optional.empty() : Optional.of(increments.getLast());
  }

  /** Returns the base file that the next rewrite writes, which is not yet part of the manifest. */
  public AofFile nextBase(String name) {
    long sequence = lastBaseSequence + 1;
    return new AofFile(name + "." + sequence + BASE_SUFFIX, sequence, AofFile.Kind.BASE);
  }

  /** Returns a copy with a new last incremental file, as at the start of a rewrite. */
  public AofManifest withNextIncrement(String name) {
    long sequence = lastIncrementSequence + 1;
    List<AofFile> more = new ArrayList<>(increments);
    more.add(
        new AofFile(name + "." + sequence + INCREMENT_SUFFIX, sequence, AofFile.Kind.INCREMENT));
    return new AofManifest(base, history, more, lastBaseSequence, sequence);
  }

  /**
   * Returns a copy with a new base file, as at the end of a rewrite. The replaced files move to the
   * history.
   *
   * @param retainedIncrements how many of the newest incremental files follow the new base
   */
  public AofManifest withBase(AofFile newBase, int retainedIncrements) {
    if (newBase.kind() != AofFile.Kind.BASE || newBase.sequence() <= lastBaseSequence) {
      throw new IllegalArgumentException("invalid new base file: " + newBase);
    }
    int replaced = increments.size() - retainedIncrements;
    List<AofFile> old = new ArrayList<>(history);
    base.map(AofFile::asHistory).ifPresent(old::add);
    increments.subList(0, replaced).stream().map(AofFile::asHistory).forEach(old::add);
    return new AofManifest(
        Optional.of(newBase),
        old,
        increments.subList(replaced, increments.size()),
        newBase.sequence(),
        lastIncrementSequence);
  }

  /** Returns a copy with other replaced files. */
  public AofManifest withHistory(List<AofFile> replaced) {
    List<AofFile> old = replaced.stream().map(AofFile::asHistory).toList();
    return new AofManifest(base, old, increments, lastBaseSequence, lastIncrementSequence);
  }

  /** Whether a file has a higher sequence number than this manifest has used for its kind. */
  public boolean precedes(AofFile file) {
    boolean isBase = file.kind() == AofFile.Kind.BASE;
    return file.sequence() > (isBase ? lastBaseSequence : lastIncrementSequence);
  }

  /** Returns a copy whose next files are numbered after these. */
  public AofManifest after(List<AofFile> files) {
    long lastBase = lastBaseSequence;
    long lastIncrement = lastIncrementSequence;
    for (AofFile file : files) {
      if (file.kind() == AofFile.Kind.BASE) {
        lastBase = Math.max(lastBase, file.sequence());
      } else {
        lastIncrement = Math.max(lastIncrement, file.sequence());
      }
    }
    return new AofManifest(base, history, increments, lastBase, lastIncrement);
  }

  /**
   * Returns a manifest whose base is a single-file AOF from before Redis 7.
   *
   * @param name the file's name, which does not change
   */
  public static AofManifest ofSingleFile(String name) {
    AofFile base = new AofFile(name, 1, AofFile.Kind.BASE);
    return new AofManifest(Optional.of(base), List.of(), List.of(), 1, 0);
  }
}
