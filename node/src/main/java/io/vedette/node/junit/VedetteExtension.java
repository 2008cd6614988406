package io.vedette.node.junit;

import io.vedette.node.Vedette;
import io.vedette.node.VedetteOptions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * JUnit 5 extension that provides an embedded server, which is empty at the start of each test:
 *
 * <pre>{@code
 * @ExtendWith(VedetteExtension.class)
 * class CartTest {
 *   @Test
 *   void remembers(Vedette redis) { ... }
 * }
 * }</pre>
 *
 * <p>To set options, register the extension as a field. Code that configures the application can
 * read the address from that field:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final VedetteExtension REDIS = VedetteExtension.with("maxmemory", "10mb");
 * }</pre>
 *
 * <p>With several extensions, tests must use the fields, because a parameter would be ambiguous.
 *
 * <p>A server starts on first use and stops at the end of the test run. Tests with the same options
 * share a server, so connections that a framework caches between test classes stay valid.
 */
public final class VedetteExtension implements BeforeEachCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(VedetteExtension.class);
  private static final Map<VedetteOptions, Vedette> SERVERS = new ConcurrentHashMap<>();

  private final VedetteOptions options;

  /** Provides a server with default options. Called by JUnit. */
  public VedetteExtension() {
    this(new VedetteOptions());
  }

  private VedetteExtension(VedetteOptions options) {
    this.options = options;
  }

  /** Returns an extension whose server is configured with a redis.conf directive. */
  public static VedetteExtension with(String directive, String... values) {
    return new VedetteExtension(Vedette.with(directive, values));
  }

  /** Returns a copy of this extension with one more directive. */
  public VedetteExtension and(String directive, String... values) {
    return new VedetteExtension(options.with(directive, values));
  }

  /** Returns the server, starting it if necessary. */
  public Vedette server() {
    return SERVERS.computeIfAbsent(options, VedetteOptions::start);
  }

  public String host() {
    return server().host();
  }

  public int port() {
    return server().port();
  }

  /** Returns the server's URI, such as {@code redis://127.0.0.1:41234}. */
  public String uri() {
    return server().uri();
  }

  /**
   * Empties the server and arranges for it to stop after the test run. The deprecated store method
   * has no replacement in JUnit 5.
   */
  @Override
  @SuppressWarnings("deprecation")
  public void beforeEach(ExtensionContext context) {
    server().flush();
    Store ofRun = context.getRoot().getStore(NAMESPACE);
    ofRun.getOrComputeIfAbsent(options, End::new);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Vedette.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return server();
  }

  /** Stops the server. JUnit calls it through either interface, depending on its version. */
  @SuppressWarnings("deprecation")
  private record End(VedetteOptions options) implements Store.CloseableResource, AutoCloseable {
    @Override
    public void close() {
      Vedette server = SERVERS.remove(options);
      if (server != null) {
        server.close();
      }
    }
  }
}
