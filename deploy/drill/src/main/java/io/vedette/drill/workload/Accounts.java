package io.vedette.drill.workload;

import java.util.List;

/** The hashes between which the transfer workload moves money. */
public record Accounts(List<String> keys) {
  /** The hash field that holds an account's balance. */
  public static final String BALANCE = "balance";

  static final int INITIAL_BALANCE = 1_000;

  private static final int PER_SHARD = 4;

  public static Accounts of(ChaosKeys placement) {
    return new Accounts(placement.keys("account", PER_SHARD));
  }

  /** Returns the sum of the balances, which transfers never change. */
  public long total() {
    return (long) INITIAL_BALANCE * keys.size();
  }
}
