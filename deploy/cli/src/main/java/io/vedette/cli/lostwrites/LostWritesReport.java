package io.vedette.cli.lostwrites;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.lostwrites.LostWriteCheck.Finding;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists lost writes together with the current state of their keys. */
public final class LostWritesReport {
  private static final int QUERY_BATCH_SIZE = 200;

  /** Receives the writes in order, file by file. */
  @FunctionalInterface
  public interface Listener {
    /**
     * @param value the current value if it is a single value; otherwise empty
     */
    void found(LostWritesFile file, LostWrite write, LostWriteStatus today, String value);
  }

  private record Pending(
      LostWritesFile file, LostWrite write, LostWriteStatus known, boolean wasInFlight) {}

  private final List<LostWritesFile> files;
  private final Set<String> keys;
  private final Optional<? extends CommandChannel> database;
  private final NewerWrites newer;
  private final long nowMs;
  private final Map<String, Integer> replaced = new HashMap<>();

  /** The expiration times set by the lost writes, in Unix milliseconds. */
  private final Map<String, Long> expiring = new HashMap<>();

  private final List<Pending> pending = new ArrayList<>();
  private int next;

  /**
   * Scans the files for writes that later ones overwrite or that would have expired.
   *
   * @param keys the keys to include; empty for all
   * @param database empty to skip the comparison
   * @param newer finds the keys written since the lost writes
   */
  public LostWritesReport(
      List<LostWritesFile> files,
      Set<String> keys,
      Optional<? extends CommandChannel> database,
      NewerWrites newer,
      long nowMs) {
    this.files = files;
    this.keys = keys;
    this.database = database;
    this.newer = newer;
    this.nowMs = nowMs;
    for (LostWritesFile file : files) {
      file.each(write -> {
        int index = next++;
        if (LostWriteCheck.replacesAll(write)) {
          write.places().forEach(place -> replaced.put(place, index));
        }
        if (LostWriteCheck.setsExpiry(write)) {
          long expiresAtMs = LostWriteCheck.expiresAtMs(write);
          write.places().forEach(place -> expiring.put(place, expiresAtMs));
        }
      });
    }
  }

  /** Returns the files, oldest first. */
  List<LostWritesFile> files() {
    return files;
  }

  /** Passes each write and its status to the listener. */
  public void show(Listener listener) {
    next = 0;
    for (LostWritesFile file : files) {
      ReplayedWrites played = played(file);
      ResentWrites resent = ResentWrites.of(file, newer);
      file.each(write -> {
        int index = next++;
        if (!isWanted(write)) {
          return;
        }
        boolean full = pending.size() == QUERY_BATCH_SIZE;
        if (full || !pending.isEmpty() && pending.getLast().write.database() != write.database()) {
          tell(listener);
        }
        pending.add(
            new Pending(
                file, write, known(write, index, played, resent), resent.wasInFlight(write)));
      });
    }
    tell(listener);
  }

  private boolean isWanted(LostWrite write) {
    return keys.isEmpty() || write.keys().stream().anyMatch(keys::contains);
  }

  static ReplayedWrites played(LostWritesFile file) {
    try {
      return ReplayedWrites.of(file);
    } catch (IOException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }

  /** Returns the status if it is known without querying the database; otherwise null. */
  private LostWriteStatus known(
      LostWrite write, int index, ReplayedWrites played, ResentWrites resent) {
    if (played.has(write)) {
      return LostWriteStatus.PLAYED;
    }
    if (resent.has(write)) {
      return LostWriteStatus.RESENT;
    }
    if (write.keys().isEmpty()) {
      return LostWriteStatus.KEYLESS;
    }
    if (write.places().stream().allMatch(place -> replaced.getOrDefault(place, -1) > index)) {
      return LostWriteStatus.REPLACED;
    }
    if (write.places().stream()
        .allMatch(place -> expiring.getOrDefault(place, Long.MAX_VALUE) <= nowMs)) {
      return LostWriteStatus.EXPIRED;
    }
    return database.isEmpty() ? LostWriteStatus.UNKNOWN : null;
  }

  private void tell(Listener listener) {
    List<LostWriteCheck> comparisons =
        pending.stream()
            .filter(one -> one.known == null)
            .map(one -> LostWriteCheck.of(one.write))
            .toList();
    List<Reply> replies =
        comparisons.isEmpty()
            ? List.of()
            : database
                .orElseThrow()
                .ask(
                    pending.getFirst().write.database(),
                    comparisons.stream().map(LostWriteCheck::readCommand).toList());
    int answered = 0;
    for (Pending one : pending) {
      Finding finding =
          one.known != null
              ? new Finding(one.known)
              : comparisons.get(answered).replyClassifier().apply(replies.get(answered++));
      LostWriteStatus status = classifyByAge(one, finding.today());
      // A repeated script or transaction may have written to other keys.
      boolean isUnsure = one.wasInFlight && status.isReplayable();
      listener.found(
          one.file, one.write, isUnsure ? LostWriteStatus.UNSURE : status, finding.value());
    }
    pending.clear();
  }

  /** Classifies a differing value as older or newer, if the replication stream is available. */
  private LostWriteStatus classifyByAge(Pending one, LostWriteStatus found) {
    boolean isDeleted = found == LostWriteStatus.GONE && LostWriteCheck.replacesAll(one.write);
    if (found != LostWriteStatus.DIFFERS && found != LostWriteStatus.UNSURE && !isDeleted) {
      return found;
    }
    Optional<Boolean> isNewer = newer.has(one.file, one.write);
    if (isNewer.isEmpty()) {
      return found;
    }
    return isNewer.get()
        ? LostWriteStatus.NEWER
        : isDeleted ? LostWriteStatus.GONE : LostWriteStatus.OLDER;
  }
}
