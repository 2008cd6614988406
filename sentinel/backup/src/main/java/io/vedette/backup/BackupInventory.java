package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.rdb.CutFields;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which backups of a destination can be restored. The schedule, retention, the archive, the
 * listing and {@code restore} all use this definition. Thread-safe.
 */
public final class BackupInventory {
  /** The directory of the scheduled backups within a destination. */
  public static final String DIRECTORY = "backups/";

  /** The file that every destination has. It names the database that owns the destination. */
  public static final String OWNER = "vedette-owner";

  /** The format of the times in the names of a destination's files and directories. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** An empty file with this suffix records that the file of the same name has a wrong checksum. */
  public static final String DAMAGE_SUFFIX = ".damaged";

  /** An empty file that marks a backup as partial although its manifest does not. */
  public static final String PARTIAL_MARK = "backup.partial";

  /** The start of the restore marker's RDB entry: the string type, the key's length and the key. */
  private static final String MARKER_ENTRY =
      "\0" + (char) CutFields.RESTORE_MARKER.length() + CutFields.RESTORE_MARKER;

  private static final int BUFFER_BYTES = 64 * 1024;

  public static final String PARTIAL_PROBLEM =
      "was taken during an unfinished restore and may lack keys";

  /**
   * A backup dated further in the future than this means that the writer's clock or the local clock
   * is wrong.
   */
  private static final long MAX_CLOCK_SKEW_MS = 60_000;

  /** The condition of a backup. */
  public enum State {
    /** It has every file of its manifest with the right size, and is not known to be damaged. */
    GOOD,
    /** Its files are intact, but a restore into the database was unfinished. */
    PARTIAL,
    /** A file is missing or damaged. The other files are still usable. */
    DAMAGED,
    /** Its manifest is damaged or from a later release. */
    UNREADABLE,
    /** It has no manifest, so it is still being written or was abandoned. */
    INCOMPLETE
  }

  /**
   * A backup directory.
   *
   * @param path relative to the destination
   * @param problem completes the sentence "the backup ..."; empty if it is good
   * @param backup empty if it has no readable manifest
   * @param intactFiles the RDB files that are not known to be missing or damaged
   */
  public record Entry(
      String path,
      long startMs,
      State state,
      String problem,
      Optional<StoredBackup> backup,
      List<BackupFile> intactFiles) {
    public boolean isGood() {
      return state == State.GOOD;
    }

    /**
     * Whether the manifest of a good backup does not record if it is partial, as in earlier
     * releases. Only its content then shows that.
     */
    public boolean mayBePartial() {
      return isGood() && backup.orElseThrow().manifest().partial().isEmpty();
    }

    /** Whether the backup has no missing or damaged file. */
    public boolean isIntact() {
      return state == State.GOOD || state == State.PARTIAL;
    }

    /** Whether the backup's time is not in the future, apart from clock skew. */
    public boolean isPast(long nowMs) {
      return startMs <= nowMs + MAX_CLOCK_SKEW_MS;
    }
  }

  private final BackupStorage destination;

  /** Older backups that were seen with a manifest, so that a listing needs few requests. */
  private final Map<String, Entry> known = new ConcurrentHashMap<>();

  /**
   * The paths of the marker files that {@link #verify} has set. They are kept in memory, because a
   * full storage cannot record them.
   */
  private final Set<String> marks = ConcurrentHashMap.newKeySet();

  public BackupInventory(BackupStorage destination) {
    this.destination = destination;
  }

  /** Returns the path of the scheduled backup that starts at a Unix time. */
  public static String pathOf(long startMs) {
    return DIRECTORY + TIME.format(Instant.ofEpochMilli(startMs)) + "/";
  }

  /**
   * Returns the scheduled backups, oldest first. It inspects them from the newest to the first good
   * one. The older ones are remembered until {@link #forget}.
   */
  public List<Entry> list() throws IOException {
    List<Entry> entries = new ArrayList<>();
    boolean hasGood = false;
    for (String name : destination.directory(DIRECTORY).list().reversed()) {
      long startMs = startOf(name);
      if (startMs >= 0) {
        Entry remembered = hasGood ? known.get(DIRECTORY + name) : null;
        Entry entry = remembered == null ? inspect(DIRECTORY + name, startMs) : remembered;
        hasGood |= entry.isGood();
        entries.add(entry);
      }
    }
    forget();
    entries.stream()
        .filter(entry -> entry.state != State.INCOMPLETE)
        .forEach(entry -> known.put(entry.path, entry));
    return entries.reversed();
  }

  /** Returns -1 if the name is not that of a scheduled backup. */
  private static long startOf(String name) {
    try {
      return name.endsWith("/")
          ? Instant.from(TIME.parse(name.substring(0, name.length() - 1))).toEpochMilli()
          : -1;
    } catch (DateTimeParseException _) {
      return -1;
    }
  }

  /** Makes the next listing inspect all backups again. */
  public void forget() {
    known.clear();
  }

  /** Inspects a backup directory. Reads only its listing and its manifest. */
  public Entry inspect(String path, long startMs) throws IOException {
    BackupStorage directory = destination.directory(path);
    Map<String, Long> sizes = directory.sizes();
    if (!sizes.containsKey(BackupManifest.NAME)) {
      return new Entry(
          path, startMs, State.INCOMPLETE, "is incomplete", Optional.empty(), List.of());
    }
    StoredBackup backup;
    try {
      backup = StoredBackup.open(directory);
    } catch (BackupException e) {
      return new Entry(
          path,
          startMs,
          State.UNREADABLE,
          "is unreadable: " + e.getMessage(),
          Optional.empty(),
          List.of());
    }
    Map<String, String> faults = new TreeMap<>();
    for (BackupFile file : backup.manifest().files()) {
      long bytes = sizes.getOrDefault(file.name(), file.bytes());
      if (bytes != file.bytes()) {
        faults.put(
            file.name(), file.name() + " has " + bytes + " bytes instead of " + file.bytes());
      }
    }
    for (String name : backup.checksums().keySet()) {
      if (!sizes.containsKey(name)) {
        faults.put(name, name + " is missing");
      } else if (sizes.containsKey(name + DAMAGE_SUFFIX)
          || marks.contains(path + name + DAMAGE_SUFFIX)) {
        faults.put(name, name + " has a wrong checksum");
      }
    }
    List<BackupFile> intact =
        backup.manifest().files().stream()
            .filter(file -> !faults.containsKey(file.name()))
            .toList();
    if (!faults.isEmpty()) {
      String problem = "is damaged: " + String.join(", ", faults.values());
      return new Entry(path, startMs, State.DAMAGED, problem, Optional.of(backup), intact);
    }
    return backup.manifest().isPartial()
            || sizes.containsKey(PARTIAL_MARK)
            || marks.contains(path + PARTIAL_MARK)
        ? new Entry(path, startMs, State.PARTIAL, PARTIAL_PROBLEM, Optional.of(backup), intact)
        : new Entry(path, startMs, State.GOOD, "", Optional.of(backup), intact);
  }

  /**
   * Verifies a backup that is listed as good, in constant memory, and returns whether it passed. A
   * backup that fails is marked as damaged or partial, also for other processes. A file that cannot
   * be opened causes an exception and no mark, because it may become available again.
   */
  public boolean verify(Entry entry) throws IOException {
    StoredBackup backup = entry.backup.orElseThrow();
    boolean isPartial = false;
    for (Map.Entry<String, String> file : backup.checksums().entrySet()) {
      MessageDigest digest = Sha256.begin();
      try (InputStream in = new DigestInputStream(backup.storage().open(file.getKey()), digest)) {
        isPartial |= entry.mayBePartial() && hasRestoreMarker(in);
        in.transferTo(OutputStream.nullOutputStream());
      }
      if (!Sha256.end(digest).equals(file.getValue())) {
        mark(entry.path + file.getKey() + DAMAGE_SUFFIX);
        return false;
      }
    }
    if (isPartial) {
      mark(entry.path + PARTIAL_MARK);
    }
    return !isPartial;
  }

  /**
   * Searches the raw bytes for the restore marker, because parsing needs memory for the largest
   * value. A false match keeps an older backup for longer.
   */
  private static boolean hasRestoreMarker(InputStream rdb) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    String window = "";
    for (int length; (length = rdb.read(buffer)) > 0; ) {
      window =
          window.substring(Math.max(0, window.length() - MARKER_ENTRY.length()))
              + new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
      if (window.contains(MARKER_ENTRY)) {
        return true;
      }
    }
    return false;
  }

  private void mark(String path) throws IOException {
    marks.add(path);
    forget();
    destination.write(path, new byte[0]);
  }
}
