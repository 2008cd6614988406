package io.vedette.embedded.junit;

import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.VedetteClusterOptions;
import io.vedette.embedded.VedetteMember;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives the tests of a class one embedded cluster, as a parameter or through {@link #cluster}:
 *
 * <pre>{@code
 * @RegisterExtension
 * static VedetteClusterExtension redis = new VedetteClusterExtension(VedetteCluster.with().shards(2));
 * }</pre>
 *
 * <p>Before each test, it restarts the members that are down, waits until the cluster is ready, and
 * deletes its keys, functions and scripts. It closes the cluster after the class.
 */
public final class VedetteClusterExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private final VedetteClusterOptions options;
  private VedetteCluster cluster;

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
    }
    return cluster;
  }

  @Override
  public synchronized void beforeAll(ExtensionContext context) {
    classes++;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    cluster().members().stream().filter(it -> !it.isRunning()).forEach(VedetteMember::restart);
    cluster().awaitReady();
    cluster().flush();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    closeIfUnused();
  }

  @Override
  public synchronized void afterAll(ExtensionContext context) {
    classes--;
    closeIfUnused();
  }

  private synchronized void closeIfUnused() {
    if (classes == 0 && cluster != null) {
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
}
