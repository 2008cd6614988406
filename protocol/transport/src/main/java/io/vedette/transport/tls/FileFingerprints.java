package io.vedette.transport.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects changes to files by their modification time, size and inode. Checking only for a newer
 * time is not enough, because a mounted directory can be replaced by one with older files.
 * Immutable.
 */
record FileFingerprints(Map<Path, Stamp> files) {
  static final FileFingerprints NONE = new FileFingerprints(Map.of());

  private record Stamp(FileTime written, long bytes, String inode) {
    static final Stamp NONE = new Stamp(FileTime.fromMillis(0), 0, "");

    static Stamp of(Path file) {
      try {
        BasicFileAttributes current = Files.readAttributes(file, BasicFileAttributes.class);
        return new Stamp(
            current.lastModifiedTime(), current.size(), String.valueOf(current.fileKey()));
      } catch (IOException e) {
        return NONE;
      }
    }
  }

  /** Returns a copy with this file's fingerprint added. Call it before reading the file. */
  FileFingerprints and(Path file) {
    Map<Path, Stamp> more = new TreeMap<>(files);
    more.put(file, Stamp.of(file));
    return new FileFingerprints(more);
  }

  /** Returns the current fingerprints of the same files. */
  FileFingerprints renewed() {
    Map<Path, Stamp> updated = new TreeMap<>();
    files.keySet().forEach(file -> updated.put(file, Stamp.of(file)));
    return new FileFingerprints(updated);
  }
}
