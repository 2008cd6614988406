package io.vedette.drill.report;

import io.vedette.cluster.ClusterException;
import io.vedette.drill.fault.ChaosFault;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The settings of a chaos drill.
 *
 * @param seed determines the fault schedule and the clients' choices
 * @param seconds the time in which faults start
 * @param ratePerSecond the limit for the operations of all clients together
 * @param confirm the clients' policy; empty for the database's, or majority if that can lose writes
 * @param recoverySeconds how long the cluster may take to recover from one fault
 */
public record ChaosOptions(
    long seed,
    int seconds,
    int ratePerSecond,
    Set<ChaosFault> faults,
    String confirm,
    int recoverySeconds) {
  public static final String MAJORITY = "majority";
  public static final String MAJORITY_DISK = "majority-disk";

  private static final String IN_SYNC = "in-sync";
  private static final int MIN_SECONDS = 5;
  private static final int MAX_SECONDS = 86_400;
  private static final int MIN_RATE = 100;
  private static final int MAX_RATE = 100_000;

  public ChaosOptions {
    requireRange("--seconds", seconds, MIN_SECONDS, MAX_SECONDS);
    requireRange("--rate", ratePerSecond, MIN_RATE, MAX_RATE);
    requireRange("--recovery-timeout", recoverySeconds, 1, MAX_SECONDS);
    if (!Set.of("", IN_SYNC, MAJORITY, MAJORITY_DISK).contains(confirm)) {
      throw new ClusterException(
          "--confirm must be in-sync, majority or majority-disk: a weaker policy allows lost writes");
    }
    if (faults.isEmpty()) {
      throw new ClusterException("--faults must name at least one fault");
    }
    faults = Collections.unmodifiableSet(EnumSet.copyOf(faults));
  }

  private static void requireRange(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw new ClusterException(option + " must be " + min + " to " + max);
    }
  }

  /** Whether every kind of fault is selected, which is the default. */
  public boolean hasAllFaults() {
    return faults.size() == ChaosFault.values().length;
  }

  /** The clients' policy, given the database's {@code confirm-writes}. */
  public String policy(String databasePolicy) {
    if (!confirm.isEmpty()) {
      return confirm;
    }
    if (databasePolicy.equals(IN_SYNC)) {
      return IN_SYNC;
    }
    return databasePolicy.endsWith("disk") ? MAJORITY_DISK : MAJORITY;
  }
}
