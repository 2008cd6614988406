package io.vedette.cli.restore;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.store.command.CommandError;
import io.vedette.store.script.LibraryHeader;
import io.vedette.store.snapshot.ShardOrigin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** Verifies one RDB file, and measures the keys that a restore takes from it. */
final class FileSurvey extends KeyVisitor {
  /** An estimate of what a key needs besides its name and value. */
  private static final int KEY_OVERHEAD_BYTES = 32;

  /** About what an empty Redis server reports as used memory. */
  private static final int EMPTY_SERVER_BYTES = 2 << 20;

  final RdbSource file;

  /** The number of selected keys, by their slot in the source. */
  final long[] slotKeys = new long[Slots.COUNT];

  final Map<String, String> libraries = new HashMap<>();
  final Set<String> scripts = new HashSet<>();
  String fingerprint;
  long keys;
  long expiringKeys;
  long expiredKeys;
  long moduleKeys;
  int highestDatabase;
  long longestStringBytes;
  long largestValueBytes;
  boolean hasMarker;

  /** The placement rules that the file itself names. */
  KeyPlacement recordedPlacement = KeyPlacement.DEFAULT;

  private final KeySelection selection;
  private final ModuleData modules;
  private final LongAdder progress;
  private final long nowMs = System.currentTimeMillis();
  private final KeyPlacement targetPlacement;
  private final long[] targetSlotBytes = new long[Slots.COUNT];
  private long fileBytes;
  private long writerMemoryBytes;

  private FileSurvey(
      RdbSource file, KeyPlacement targetPlacement, RestoreOptions options, LongAdder progress) {
    this.file = file;
    this.targetPlacement = targetPlacement;
    this.selection = new KeySelection(file, options);
    this.modules = options.modules();
    this.progress = progress;
  }

  /**
   * Reads the whole file.
   *
   * @param progress counts the keys that have been read
   */
  static FileSurvey of(
      RdbSource file, KeyPlacement targetPlacement, RestoreOptions options, LongAdder progress) {
    FileSurvey survey = new FileSurvey(file, targetPlacement, options, progress);
    survey.fingerprint = survey.read(file, true);
    return survey;
  }

  /**
   * Estimates the memory that the selected keys need in a slot of the target. Collections are
   * compressed in the file, so the sizes are scaled up to the memory that the file's writer used.
   */
  long memoryBytes(int slot) {
    double scale = (double) (writerMemoryBytes - EMPTY_SERVER_BYTES) / Math.max(1, fileBytes);
    return (long) (targetSlotBytes[slot] * Math.max(1, scale));
  }

  @Override
  void key(int database, Slice key, int type, long valueBytes, long expireAtMs) {
    long bytes = KEY_OVERHEAD_BYTES + key.length() + valueBytes;
    fileBytes += bytes;
    progress.increment();
    if (!selection.includes(database, key)) {
      hasMarker |= KeySelection.isMarker(database, key);
      return;
    }
    if (type == RdbFormat.TYPE_MODULE) {
      modules.checkSkipped("key '" + key + "' in " + file.name() + " holds a module's value");
      moduleKeys++;
      return;
    }
    keys++;
    slotKeys[file.slotOf(key)]++;
    highestDatabase = Math.max(highestDatabase, database);
    largestValueBytes = Math.max(largestValueBytes, valueBytes);
    if (type == RdbFormat.TYPE_STRING) {
      longestStringBytes = Math.max(longestStringBytes, valueBytes);
    }
    // A hash disappears when its last field expires.
    if (expireAtMs != RdbFormat.NO_EXPIRY || RdbFormat.hasExpiringFields(type)) {
      expiringKeys++;
    }
    if (expireAtMs != RdbFormat.NO_EXPIRY && expireAtMs < nowMs) {
      expiredKeys++;
    } else {
      targetSlotBytes[targetPlacement.slotOf(key.bytes(), key.offset(), key.length())] += bytes;
    }
  }

  @Override
  public void aux(String name, String value) {
    if (name.equals("used-mem") && value.matches("\\d{1,18}")) {
      writerMemoryBytes = Long.parseLong(value);
    } else if (name.equals(RdbFormat.SCRIPT)) {
      scripts.add(value);
    } else if (name.equals(ShardOrigin.FIELD)) {
      ShardOrigin.parse(ByteStrings.decode(value))
          .ifPresent(origin -> recordedPlacement = origin.placement());
    } else if (name.equals(CutFields.PLACEMENT)) {
      try {
        recordedPlacement = KeyPlacement.parse(ByteStrings.decode(value));
      } catch (IllegalArgumentException e) {
        throw new UnusableFileException(file.name() + " cannot be loaded: " + e.getMessage());
      }
    }
  }

  @Override
  public void function(Slice code) throws RdbException {
    byte[] source = code.toByteArray();
    try {
      libraries.put(LibraryHeader.of(source).name(), Latin1.text(source));
    } catch (CommandError e) {
      throw new RdbException("A function library cannot be loaded: " + e.getMessage());
    }
  }

  @Override
  public void keyMetadata(Slice key, String module) {
    if (selection.includes(database(), key)) {
      modules.checkSkipped("key '" + key + "' has data of module '" + module + "'");
    }
  }
}
