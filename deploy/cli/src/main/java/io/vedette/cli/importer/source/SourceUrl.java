package io.vedette.cli.importer.source;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess.Login;
import io.vedette.cluster.ClusterException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The parsed URL of an import source.
 *
 * @param hosts the server, any master of a Redis Cluster, or some of the sentinels
 * @param login credentials; empty for no authentication
 * @param encrypted whether connections use TLS
 * @param masterName the master's name on the sentinels; empty if the hosts are not sentinels
 */
public record SourceUrl(
    List<Address> hosts, Optional<Login> login, boolean encrypted, Optional<String> masterName) {
  private static final String FORMS =
      "--from must be redis://[[USER]:PASSWORD@]HOST[:PORT] (rediss:// for TLS) or"
          + " redis-sentinel://HOST[:PORT][,...]/NAME";

  private static final int PORT = 6379;
  private static final int SENTINEL_PORT = 26379;

  public SourceUrl {
    hosts = List.copyOf(hosts);
  }

  /** Parses a URL in the format that Redis clients use. */
  public static SourceUrl parse(String text) {
    int colon = text.indexOf("://");
    if (colon < 0) {
      throw new ClusterException(FORMS);
    }
    String scheme = text.substring(0, colon).toLowerCase(Locale.ROOT);
    boolean hasSentinels =
        switch (scheme) {
          case "redis", "rediss" -> false;
          case "redis-sentinel", "rediss-sentinel" -> true;
          default -> throw new ClusterException(FORMS);
        };
    String rest = text.substring(colon + "://".length());
    int at = rest.lastIndexOf('@');
    String hosts = rest.substring(at + 1);
    int slash = hosts.indexOf('/');
    String path = slash < 0 ? "" : hosts.substring(slash + 1);
    if (hasSentinels == path.isEmpty()) {
      throw new ClusterException(
          hasSentinels
              ? FORMS
              : "import always copies all databases; remove /" + path + " from the URL");
    }
    int port = hasSentinels ? SENTINEL_PORT : PORT;
    return new SourceUrl(
        Arrays.stream((slash < 0 ? hosts : hosts.substring(0, slash)).split(",", -1))
            .map(host -> address(host, port))
            .toList(),
        at < 0 ? Optional.empty() : Optional.of(parseLogin(rest.substring(0, at))),
        scheme.startsWith("rediss"),
        hasSentinels ? Optional.of(path) : Optional.empty());
  }

  private static Address address(String text, int port) {
    boolean hasPort = text.lastIndexOf(':') > text.lastIndexOf(']');
    try {
      if (!text.isEmpty()) {
        return Address.parse(hasPort && text.indexOf(':') > 0 ? text : text + ":" + port);
      }
    } catch (IllegalArgumentException _) {
      // Refused below.
    }
    throw new ClusterException(FORMS);
  }

  /** Parses {@code [[USER]:]PASSWORD}, with percent-encoding as in a URL. */
  public static Login parseLogin(String text) {
    int colon = text.indexOf(':');
    // As in Redis clients, a value without a colon is a password.
    return new Login(
        colon < 0 ? "" : decoded(text.substring(0, colon)), decoded(text.substring(colon + 1)));
  }

  private static String decoded(String text) {
    try {
      // Unlike in a form, a plus sign in a URL is not a space.
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      // The decoder's message quotes part of the password.
      throw new ClusterException(
          "invalid percent-encoding in a user name or password; write % as %25");
    }
  }
}
