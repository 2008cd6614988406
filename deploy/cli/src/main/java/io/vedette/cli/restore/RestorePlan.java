package io.vedette.cli.restore;

import io.vedette.cli.importer.SnapshotImport;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The result of verifying the files of a restore: what is taken from each, and how large it is. */
final class RestorePlan {
  /** More files at once only compete for the target. */
  private static final int MAX_PARALLEL_FILES = 4;

  private final RestoreOptions options;
  private final List<FileSurvey> surveys;
  private final DuplicateKeys duplicates;
  private final Map<String, String> libraries = new HashMap<>();

  /** The libraries and scripts that no file has supplied yet. Every shard's file has them. */
  private final Set<String> pendingCode = ConcurrentHashMap.newKeySet();

  /**
   * Reads and verifies all files.
   *
   * @param progress counts the keys that have been read
   */
  RestorePlan(
      List<RdbSource> files,
      KeyPlacement targetPlacement,
      RestoreOptions options,
      LongAdder progress,
      Consumer<String> log) {
    this.options = options;
    this.surveys = survey(files, targetPlacement, options, progress);
    for (FileSurvey survey : surveys) {
      if (survey.hasMarker && !options.has(RestoreOptions.Flag.ALLOW_PARTIAL)) {
        throw new UnusableFileException(
            survey.file.name()
                + " was saved during an unfinished restore and may lack keys; to restore it anyway, use --allow-partial");
      }
    }
    this.duplicates = new DuplicateKeys(surveys, options);
    surveys.forEach(survey -> warnAbout(survey, log));
    duplicates.warnings().forEach(log);
    if (options.pattern().isEmpty()) {
      surveys.forEach(survey -> collectCode(survey, log));
    }
  }

  /**
   * Reads the files again if only their contents name the rules, which decide between duplicate
   * keys.
   */
  private static List<FileSurvey> survey(
      List<RdbSource> files, KeyPlacement target, RestoreOptions options, LongAdder progress) {
    List<FileSurvey> surveys =
        inParallel(files, file -> FileSurvey.of(file, target, options, progress));
    List<KeyPlacement> recorded =
        surveys.stream().map(survey -> survey.recordedPlacement).distinct().toList();
    boolean isKnown =
        files.stream().anyMatch(file -> file.placement().hasRules() || file.skipsOtherSlots());
    if (isKnown || files.size() < 2 || recorded.size() > 1 || !recorded.getFirst().hasRules()) {
      return surveys;
    }
    progress.reset();
    return inParallel(
        files,
        file -> FileSurvey.of(file.withPlacement(recorded.getFirst()), target, options, progress));
  }

  private static void warnAbout(FileSurvey survey, Consumer<String> log) {
    RdbSource file = survey.file;
    if (survey.hasMarker) {
      log.accept("warning: " + file.name() + " was saved during a restore and may lack keys");
    }
    long foreignKeys =
        IntStream.range(0, Slots.COUNT)
            .filter(slot -> !file.slots().isEmpty() && !file.slots().contains(slot))
            .mapToLong(slot -> survey.slotKeys[slot])
            .sum();
    if (foreignKeys > 0) {
      log.accept(
          String.format(
              Locale.ROOT,
              "warning: %s has %,d keys outside its shard's slots; they are restored unless the"
                  + " file that owns their slot also has them",
              file.name(),
              foreignKeys));
    }
  }

  private void collectCode(FileSurvey survey, Consumer<String> log) {
    pendingCode.addAll(survey.scripts);
    survey.libraries.forEach((name, source) -> {
      if (libraries.computeIfAbsent(name, _ -> source).equals(source)) {
        pendingCode.add(source);
      } else {
        log.accept(
            "warning: skipping the library '"
                + name
                + "' of "
                + survey.file.name()
                + ", because an earlier file has another version");
      }
    });
  }

  /** Applies an action to the survey of every file, to several of them at a time. */
  void forEachFile(Consumer<FileSurvey> action) {
    inParallel(
        surveys,
        survey -> {
          action.accept(survey);
          return survey;
        });
  }

  /** Returns the filter for writing a file. It accepts each library and script only once. */
  SnapshotImport.Filter filter(FileSurvey survey) {
    KeySelection selection = new KeySelection(survey.file, options);
    SnapshotImport.Filter unique = duplicates.filter(survey);
    return new SnapshotImport.Filter() {
      @Override
      public boolean acceptsKey(int database, Slice key) {
        return selection.includes(database, key) && unique.acceptsKey(database, key);
      }

      @Override
      public boolean acceptsCode(String source) {
        return pendingCode.remove(source);
      }
    };
  }

  /** Returns the number of keys to write, including those that have expired. */
  long keys() {
    return sum(survey -> survey.keys) - duplicates.skippedKeys();
  }

  /** Returns the source code of the libraries to load, by name. */
  Map<String, String> libraries() {
    return Map.copyOf(libraries);
  }

  long sum(ToLongFunction<FileSurvey> measure) {
    return surveys.stream().mapToLong(measure).sum();
  }

  long max(ToLongFunction<FileSurvey> measure) {
    return surveys.stream().mapToLong(measure).max().orElse(0);
  }

  /** Estimates the memory that the restored keys need in a slot of the target. */
  long memoryBytes(int slot) {
    return sum(survey -> survey.memoryBytes(slot));
  }

  /** Returns a text that is equal for two plans if they write the same data. */
  String fingerprint() {
    return fingerprint(
        surveys.stream().map(survey -> survey.fingerprint).sorted().collect(Collectors.joining()));
  }

  /** Returns the fingerprint, using the given text to identify the files' data. */
  String fingerprint(String files) {
    return UUID.nameUUIDFromBytes(Latin1.bytes(files + " " + options.pattern())).toString();
  }

  /** Returns the results in order. The first failure cancels the other tasks. */
  private static <T, R> List<R> inParallel(List<T> items, Function<T, R> task) {
    int threads = Math.min(MAX_PARALLEL_FILES, Runtime.getRuntime().availableProcessors());
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      CompletionService<R> tasks = new ExecutorCompletionService<>(pool);
      List<Future<R>> results =
          items.stream().map(item -> tasks.submit(() -> task.apply(item))).toList();
      for (int i = 0; i < items.size(); i++) {
        tasks.take().get();
      }
      return results.stream().map(Future::resultNow).toList();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e.getCause();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("the restore was canceled", e);
    } finally {
      pool.shutdownNow();
    }
  }
}
