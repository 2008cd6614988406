package io.vedette.cli.importer;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.source.SourceMaster;
import io.vedette.cli.importer.value.KeyScanner;
import io.vedette.cli.importer.value.ValueDigest;
import io.vedette.cluster.PollSleep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares a sample of the source's keys with the target, and reports the result. */
final class ImportVerification {
  private static final int SAMPLE_KEYS = 10_000;
  private static final int MAX_RECHECKS = 5;
  private static final int RECHECK_DELAY_MS = 300;
  private static final int MAX_KEYS_SHOWN = 5;

  private final ImportContext context;
  private final List<VerificationSample> samples = new ArrayList<>();

  ImportVerification(ImportContext context) {
    this.context = context;
  }

  /**
   * Returns whether a new sample matches, apart from keys that change constantly.
   *
   * @param awaitSync waits for the writes that are on their way to the target
   */
  boolean verify(Runnable awaitSync) {
    double share = (double) SAMPLE_KEYS / Math.max(1, context.source().keyCount());
    long compared = 0;
    List<ImportVerifier> verifiers = new ArrayList<>();
    samples.clear();
    for (SourceMaster master : context.source().masters()) {
      ImportVerifier verifier =
          new ImportVerifier(
              master.client(), context.target(), context.modules(), new ValueDigest(false));
      verifiers.add(verifier);
      for (Map.Entry<Integer, Long> keys : master.client().keyCounts().entrySet()) {
        VerificationSample sample = new VerificationSample(verifier, keys.getKey());
        samples.add(sample);
        compared +=
            KeyScanner.some(
                master.client(), keys.getKey(), (long) (keys.getValue() * share), sample::look);
      }
    }
    recheck(awaitSync);
    if (reportDifferences(sampled(VerificationSample::different))) {
      return false;
    }
    int busy = sampled(VerificationSample::unequal).size();
    long skipped = verifiers.stream().mapToLong(ImportVerifier::skippedKeys).sum();
    context.report(
        "verified: %,d sampled keys match%s%s",
        compared - busy - skipped,
        busy == 0 ? "" : ", " + busy + " keys change too often to compare",
        skipped == 0 ? "" : ", " + skipped + " keys with module data are not on the target");
    return true;
  }

  private void recheck(Runnable awaitSync) {
    for (int i = 0; i < MAX_RECHECKS && !sampled(VerificationSample::unequal).isEmpty(); i++) {
      PollSleep.ms(RECHECK_DELAY_MS);
      awaitSync.run();
      samples.forEach(VerificationSample::recheckMismatches);
    }
  }

  /** Returns whether the target matches while the source's writes are paused. */
  boolean verifyPaused() {
    samples.forEach(VerificationSample::recheckMismatches);
    // A key can expire between the reads of the two sides.
    recheck(() -> {});
    // Only one side may count expired keys, so different key counts only trigger a new sample.
    return !reportDifferences(sampled(VerificationSample::unequal))
        && (haveSameKeyCount() || verify(() -> {}));
  }

  private boolean haveSameKeyCount() {
    if (context.options().replaces() || context.options().skipsModules()) {
      return true;
    }
    long sourceKeys = context.source().keyCount();
    long targetKeys = context.target().keyCount();
    if (sourceKeys != targetKeys) {
      context.report("the source has %,d keys, but the target has %,d", sourceKeys, targetKeys);
    }
    return sourceKeys == targetKeys;
  }

  private List<String> sampled(Function<VerificationSample, List<String>> selection) {
    return samples.stream().map(selection).flatMap(List::stream).toList();
  }

  /** Reports the differing keys and returns whether there are any. */
  private boolean reportDifferences(List<String> keys) {
    if (!keys.isEmpty()) {
      context.report(
          "%d keys differ, for example %s",
          keys.size(),
          keys.stream()
              .limit(MAX_KEYS_SHOWN)
              .map(Latin1::quoted)
              .collect(Collectors.joining(", ")));
    }
    return !keys.isEmpty();
  }
}
