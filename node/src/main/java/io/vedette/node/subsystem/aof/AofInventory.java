package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileKeys;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Remembers which files in the AOF's directory this process has loaded or written. Only those may
 * be deleted; any other data file is foreign. Blocking; confined to the fsync thread.
 */
final class AofInventory {
  private final Path directory;
  private final Path manifest;
  private final String fileName;
  private final Map<String, FileStamp> own = new ConcurrentSkipListMap<>();

  /** The inodes before the load, which can take long enough for an operator to replace files. */
  private final Map<String, Object> inodesAtStart;

  /** The manifest on disk; null if there is none. */
  private byte[] manifestBytes;

  private boolean isManifestOwn;

  AofInventory(Path directory, String fileName) {
    this.directory = directory;
    this.manifest = directory.resolve(AofManifest.fileName(fileName));
    this.fileName = fileName;
    this.inodesAtStart = inodes();
  }

  private Map<String, Object> inodes() {
    Map<String, Object> inodes = new TreeMap<>();
    try {
      for (String name : names(dataFiles())) {
        inodes.put(name, FileKeys.of(directory.resolve(name)));
      }
    } catch (IOException _) {
      // There is no directory yet.
    }
    return inodes;
  }

  /** Takes over a predecessor's leftovers, and its AOF if the start has read or superseded it. */
  void adopt(boolean hasReadFiles) throws IOException {
    reload();
    AofManifest found = onDisk();
    isManifestOwn = hasReadFiles && !found.toLoad().isEmpty() && inodes().equals(inodesAtStart);
    // A manifest is numbered after the foreign files that were present, so those are left out.
    List<AofFile> newer = dataFiles().stream().filter(found::precedes).toList();
    if (isManifestOwn) {
      add(names(found.toLoad()));
      add(names(found.history()));
    }
    // A whole newer AOF is no leftover: its manifest was deleted, or replaced by an older one.
    boolean isWhole =
        has(newer, AofFile.Kind.BASE) && (!isManifestOwn || has(newer, AofFile.Kind.INCREMENT));
    if (!isWhole && (isManifestOwn || manifestBytes == null)) {
      add(names(newer));
    }
    add(list().stream().filter(name -> AofFile.isTemporary(name, fileName)).toList());
  }

  private static boolean has(List<AofFile> files, AofFile.Kind kind) {
    return files.stream().anyMatch(file -> file.kind() == kind);
  }

  /** Records closed files as this process's own, if they exist. Any thread may call it. */
  void add(List<String> names) throws IOException {
    for (String name : names) {
      FileStamp stamp = FileStamp.of(directory.resolve(name));
      own.compute(name, (_, _) -> stamp);
    }
  }

  /** Records a manifest that this process has installed. */
  void onCommitted(byte[] bytes) {
    manifestBytes = bytes;
    isManifestOwn = true;
  }

  /** Accepts the manifest on disk as the one that a new chain is going to replace. */
  void reload() throws IOException {
    byte[] found = DurableFile.readIfPresent(manifest);
    isManifestOwn &= Arrays.equals(found, manifestBytes);
    manifestBytes = found;
  }

  /** Fails if the manifest or the size of a closed file has changed. An exact copy does no harm. */
  void requireUnchanged(List<AofFile> closed) throws FilesChangedException {
    Path file = manifest;
    try {
      boolean isSame = Arrays.equals(DurableFile.readIfPresent(manifest), manifestBytes);
      for (int i = 0; isSame && i < closed.size(); i++) {
        file = directory.resolve(closed.get(i).name());
        isSame =
            own.get(closed.get(i).name()) instanceof FileStamp it && it.bytes() == Files.size(file);
      }
      if (isSame) {
        return;
      }
    } catch (NoSuchFileException | AccessDeniedException _) {
      // The file is gone, or another user has replaced it.
    } catch (IOException _) {
      // An error such as a lack of file descriptors says nothing about the file.
      return;
    }
    throw new FilesChangedException(Files.exists(directory) ? file : directory);
  }

  /** Returns an empty manifest whose next files get names that nothing in the directory uses. */
  AofManifest usedSequences() throws IOException {
    return AofManifest.empty()
        .after(dataFiles())
        .after(parse(list(), AofFile.TEMPORARY + fileName))
        .after(onDisk().toLoad());
  }

  /** Returns this process's files that neither this manifest nor the one on disk needs. */
  List<FileStamp> obsoleteFiles(AofManifest active) throws IOException {

    List<String> obsolete = new ArrayList<>(unlisted(active));
    obsolete.removeAll(names(onDisk().toLoad()));
    return obsolete.stream().map(own::get).toList();
  }

  /** Lists the files that a manifest makes obsolete in it, so that a restart deletes them too. */
  AofManifest withHistory(AofManifest next) throws IOException {
    return next.withHistory(parse(unlisted(next), fileName));
  }

  private List<String> unlisted(AofManifest next) throws IOException {
    List<String> unlisted = new ArrayList<>();
    for (String name : List.copyOf(own.keySet())) {
      if (!names(next.toLoad()).contains(name)) {
        if (isOwn(name)) {
          unlisted.add(name);
        } else {
          own.remove(name);
        }
      }
    }
    return unlisted;
  }

  /**
   * Finds the foreign files before {@code next} replaces the manifest on disk. If that manifest or
   * one of its files is foreign, all of them are, so that they can still be loaded together.
   */
  ForeignAofFiles findForeignFiles(AofManifest next) throws IOException {
    List<String> named = new ArrayList<>(names(onDisk().toLoad()));
    named.removeAll(names(next.toLoad()));
    boolean isMixed = manifestBytes != null && !(isManifestOwn && foreign(named).isEmpty());
    if (isMixed) {
      named.forEach(own::remove);
    }
    List<String> all = new ArrayList<>(named);
    all.addAll(names(dataFiles()));
    all.removeAll(names(next.toLoad()));
    return new ForeignAofFiles(manifest, isMixed ? manifestBytes : null, foreign(all));
  }

  private List<String> foreign(List<String> names) throws IOException {
    List<String> foreign = new ArrayList<>();
    for (String name : names.stream().distinct().toList()) {
      if (!isOwn(name) && Files.exists(directory.resolve(name))) {
        foreign.add(name);
      }
    }
    return foreign;
  }

  private boolean isOwn(String name) throws IOException {
    return own.containsKey(name) && own.get(name).equals(FileStamp.of(directory.resolve(name)));
  }

  private AofManifest onDisk() {
    try {
      return manifestBytes == null ? AofManifest.empty() : AofManifest.parse(manifestBytes);
    } catch (AofException _) {
      return AofManifest.empty();
    }
  }

  private List<AofFile> dataFiles() throws IOException {
    return parse(list(), fileName);
  }

  private static List<AofFile> parse(List<String> names, String prefix) {
    return names.stream().flatMap(name -> AofFile.parse(name, prefix).stream()).toList();
  }

  private List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static List<String> names(List<AofFile> files) {
    return files.stream().map(AofFile::name).toList();
  }
}
