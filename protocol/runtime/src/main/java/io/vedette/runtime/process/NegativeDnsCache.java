package io.vedette.runtime.process;

import java.security.Security;

/**
 * Lets the system property {@code sun.net.inetaddr.negative.ttl} control how long the JDK caches
 * failed DNS lookups. By default, the JDK's security configuration overrides that property.
 */
public final class NegativeDnsCache {
  /** The system property, in seconds. */
  private static final String WANTED = "sun.net.inetaddr.negative.ttl";

  /** The security property, which takes precedence and defaults to 10 seconds. */
  private static final String SECURITY_PROPERTY = "networkaddress.cache.negative.ttl";

  private NegativeDnsCache() {}

  /** Applies the system property. Call it before the first DNS lookup. */
  public static void applyCommandLine() {
    String seconds = System.getProperty(WANTED);
    if (seconds != null) {
      Security.setProperty(SECURITY_PROPERTY, seconds);
    }
  }
}
