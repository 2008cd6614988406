package io.vedette.drill.workload;

import io.vedette.drill.check.Outcome;
import java.util.List;
import java.util.Optional;

/** The logic of one client of the chaos drill. One thread at a time calls it. */
interface ChaosClient {
  ChaosWorkload workload();

  /** Runs one operation. Returns empty if there was nothing to do, as with an empty list. */
  Optional<Outcome> step(ChaosConnection session);

  /** Runs the final checks. Returns false if a read failed; the caller then retries. */
  default boolean verify(ChaosConnection session) {
    return true;
  }

  /** The keys that this client may have locked. */
  List<String> keys();
}
