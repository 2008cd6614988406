package io.vedette.backup;

import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.config.ByteStrings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the RDB files of a backup form one cut, using the auxiliary fields that the masters
 * wrote into them.
 */
final class CutCheck {
  private final BackupManifest manifest;
  private final Map<BackupFile, Map<String, String>> fields = new HashMap<>();

  CutCheck(BackupManifest manifest) {
    this.manifest = manifest;
  }

  /** Returns the listener that collects a file's fields. */
  RdbCheck.Listener listenerFor(BackupFile file) {
    Map<String, String> own = fields.computeIfAbsent(file, _ -> new HashMap<>());
    return (name, value) -> {
      if (name.startsWith(CutFields.TIME)) {
        own.put(name, value);
      }
    };
  }

  /** Checks that the files form one cut. Does nothing if the manifest records no cut. */
  void verify() throws BackupException {
    if (manifest.cutTime().isEmpty()) {
      return;
    }
    String timeMs = Long.toString(manifest.cutTime().get().toEpochMilli());
    List<SlotSet> slots = new ArrayList<>();
    Map<String, BackupFile> commits = new HashMap<>();
    for (BackupFile file : manifest.files()) {
      if (!timeMs.equals(field(file, CutFields.TIME))
          || !file.slots().equals(field(file, CutFields.SLOTS))
          || hasOtherRules(file)) {
        throw new BackupException(file.name() + " was not taken at the cut of this backup");
      }
      slots.add(SlotSet.parse(file.slots()));
      ids(file, CutFields.COMMITS).forEach(id -> commits.put(id, file));
    }
    if (!SlotSet.isPartition(slots)) {
      throw new BackupException("the files do not cover each slot exactly once");
    }
    for (BackupFile file : manifest.files()) {
      for (String id : ids(file, CutFields.LOCKS)) {
        if (commits.containsKey(id)) {
          throw new BackupException(
              "transaction "
                  + id
                  + " is in "
                  + commits.get(id).name()
                  + " but not in "
                  + file.name());
        }
      }
    }
  }

  /** The {@code backup} command of release 0.7 writes a valid backup without naming its rules. */
  private boolean hasOtherRules(BackupFile file) {
    return manifest.placement().hasRules()
        && !manifest
            .placement()
            .toString()
            .equals(ByteStrings.decode(field(file, CutFields.PLACEMENT)));
  }

  private String field(BackupFile file, String name) {
    return fields.get(file).getOrDefault(name, "");
  }

  private List<String> ids(BackupFile file, String name) {
    return field(file, name).lines().toList();
  }
}
