package io.vedette.tests.process;

import io.vedette.cluster.ClusterException;
import java.io.IOException;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Keeps the most recently borrowed cluster running for the next test class. It keeps only one,
 * because idle clusters also use CPU time.
 */
final class ClusterPool implements AutoCloseable {
  private ClusterKind kind;
  private TestDeployment cluster;
  private ClusterBaseline baseline;

  /**
   * Returns a cluster in its initial state. A new cluster's directory is named after the borrower.
   */
  TestDeployment borrow(ClusterKind wanted, String borrower) {
    try {
      if (cluster != null && kind == wanted && cluster.cluster().running().isPresent()) {
        System.out.println("resetting the shared cluster in " + cluster.cluster().dir());
        baseline.restore();
      } else {
        close();
        kind = wanted;
        cluster = wanted.start("shared-" + borrower);
        baseline = new ClusterBaseline(cluster);
      }
      return cluster;
    } catch (IOException | ClusterException | ConditionTimeoutException | AssertionError e) {
      close();
      throw new AssertionError("cannot start or reset the shared cluster " + wanted, e);
    }
  }

  /** Stops the cluster, and keeps its files. */
  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }
}
