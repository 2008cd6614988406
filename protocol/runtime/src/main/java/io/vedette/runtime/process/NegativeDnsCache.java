package io.vedette.runtime.process;

import java.security.Security;

/**
 * Lets the system property {@code sun.net.inetaddr.negative.ttl} control how long the JDK caches
 * failed DNS lookups. By default, the JDK's security configuration overrides that property.
 */
public final class NegativeDnsCache {
  /** In seconds, by the command line. */
  private static final String WANTED = "sun.net.inetaddr.negative.ttl";

  /** The same by the JDK's own file, which wins and says ten. */
  private static final String IN_FORCE = "networkaddress.cache.negative.ttl";

  private NegativeDnsCache() {}

  /** Lets the command line win; to be called before the first name is looked up. */
  public static void applyCommandLine() {
    String seconds = System.getProperty(WANTED);
    if (seconds != null) {
      Security.setProperty(IN_FORCE, seconds);
    }
  }
}
