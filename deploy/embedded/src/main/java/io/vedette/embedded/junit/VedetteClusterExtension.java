package io.vedette.embedded.junit;

import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.VedetteClusterOptions;
import io.vedette.embedded.VedetteMember;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives tests an embedded cluster, as a parameter or through {@link #cluster}:
 *
 * <pre>{@code
 * @RegisterExtension
 * static VedetteClusterExtension redis = new VedetteClusterExtension(VedetteCluster.with().shards(2));
 * }</pre>
 *
 * <p>Before each test, it heals all faults, restarts the members that are down, waits until the
 * cluster is ready, and deletes its keys, functions and scripts.
 *
 * <p>The cluster of a static field keeps its ports until the end of the test run, because Spring
 * caches a context for the next class. Each extension has its own cluster, so that the workers of a
 * cached context cannot take the jobs of unrelated tests. The cluster of an instance field is
 * closed after each test.
 */
public final class VedetteClusterExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(VedetteClusterExtension.class);

  /** Further clusters without a running class are suspended, to free their threads and memory. */
  private static final int MAX_IDLE_CLUSTERS = 2;

  /** Further ones are closed, to free their ports. Spring caches as many contexts by default. */
  private static final int MAX_KEPT_CLUSTERS = 32;

  /** The extensions whose clusters have no running class, oldest first. Guarded by itself. */
  private static final Deque<VedetteClusterExtension> IDLE = new ArrayDeque<>();

  private final VedetteClusterOptions options;
  private VedetteCluster cluster;
  private boolean isSuspended;

  /** The running classes: more than one with nested tests, and none for an instance field. */
  private int classes;

  /** Uses the default options, as with {@code @ExtendWith}. */
  public VedetteClusterExtension() {
    this(VedetteCluster.with());
  }

  public VedetteClusterExtension(VedetteClusterOptions options) {
    this.options = options;
  }

  /** Returns the cluster, and starts it if necessary. */
  public synchronized VedetteCluster cluster() {
    if (cluster == null) {
      cluster = options.start();
    } else if (isSuspended) {
      repair(cluster);
    }
    isSuspended = false;
    return cluster;
  }

  private static void repair(VedetteCluster cluster) {
    cluster.heal();
    cluster.members().stream().filter(it -> !it.isRunning()).forEach(VedetteMember::restart);
    cluster.awaitReady();
  }

  /** The deprecated store method has no replacement in JUnit 5. */
  @Override
  @SuppressWarnings("deprecation")
  public synchronized void beforeAll(ExtensionContext context) {
    classes++;
    leaveIdle();
    context.getRoot().getStore(NAMESPACE).getOrComputeIfAbsent(this, EndOfRun::new);
    if (cluster != null && classes == 1) {
      // A cached context needs the cluster before the first test does.
      repair(cluster);
      isSuspended = false;
      cluster.flush();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    repair(cluster());
    cluster().flush();
  }

  @Override
  public synchronized void afterEach(ExtensionContext context) {
    if (classes == 0) {
      close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    List<VedetteClusterExtension> newestFirst = endClass();
    for (int i = MAX_IDLE_CLUSTERS; i < newestFirst.size(); i++) {
      newestFirst.get(i).releaseIfUnused(i < MAX_KEPT_CLUSTERS);
    }
  }

  /** Returns the idle extensions, newest first, if this one has become idle. */
  private synchronized List<VedetteClusterExtension> endClass() {
    if (--classes > 0 || cluster == null) {
      return List.of();
    }
    synchronized (IDLE) {
      IDLE.addLast(this);
      return List.copyOf(IDLE.reversed());
    }
  }

  private void leaveIdle() {
    synchronized (IDLE) {
      IDLE.remove(this);
    }
  }

  /** Crashes all members at once, so that none of them reacts to the loss of another. */
  private synchronized void releaseIfUnused(boolean keepsPorts) {
    if (classes == 0 && !keepsPorts) {
      close();
    } else if (classes == 0 && cluster != null && !isSuspended) {
      isSuspended = true;
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        cluster.members().forEach(member -> threads.execute(member::crash));
      }
    }
  }

  private synchronized void close() {
    leaveIdle();
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == VedetteCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return cluster();
  }

  /** Closes the cluster. JUnit calls it through either interface, depending on its version. */
  @SuppressWarnings("deprecation")
  private record EndOfRun(VedetteClusterExtension extension)
      implements Store.CloseableResource, AutoCloseable {
    @Override
    public void close() {
      extension.close();
    }
  }
}
