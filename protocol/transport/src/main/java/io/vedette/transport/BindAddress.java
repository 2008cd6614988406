package io.vedette.transport;

import io.vedette.runtime.config.ConfigException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

/**
 * One address of the {@code bind} directive.
 *
 * @param host an address or name of this machine; {@code 0.0.0.0} or {@code ::} for all interfaces
 * @param optional whether to skip the address if the machine does not have it
 */
public record BindAddress(String host, boolean optional) {
  static final String ANY_IPV4 = "0.0.0.0";
  static final String ANY_IPV6 = "::";

  /** Reads {@code *}, {@code ::*}, an address or a name, with {@code -} before it if optional. */
  public static BindAddress parse(String word) {
    boolean optional = word.startsWith("-");
    String host = optional ? word.substring(1) : word;
    return switch (host) {
      case "*" -> new BindAddress(ANY_IPV4, optional);
      case "::*" -> new BindAddress(ANY_IPV6, optional);
      default -> new BindAddress(host, optional);
    };
  }

  /** Parses all arguments of the {@code bind} directive. */
  public static List<BindAddress> parse(List<String> words) {
    return words.stream().map(BindAddress::parse).toList();
  }

  /** Opens a socket. */
  @FunctionalInterface
  public interface Opener {
    /**
     * Listens on an address of this machine.
     *
     * @throws IOException if that is impossible; the message is for the operator
     */
    void open(String host) throws IOException;
  }

  /**
   * Listens on each address, skipping optional ones that this machine does not have.
   *
   * @throws IOException if any other address cannot be bound, or if none is available
   */
  public static void openAll(List<BindAddress> addresses, Opener opener) throws IOException {
    boolean all = false;
    boolean any = addresses.isEmpty();
    for (BindAddress address : inOrder(addresses)) {
      if (all && address.host.equals(ANY_IPV4)) {
        continue;
      }
      try {
        opener.open(address.host);
        any = true;
        all |= address.host.equals(ANY_IPV6);
      } catch (IOException e) {
        if (!address.optional || isLocalAddress(address.host)) {
          throw e;
        }
      }
    }
    if (!any) {
      throw new IOException("none of the addresses in 'bind' is available on this machine");
    }
  }

  /**
   * Whether this machine has the address. The JDK reports a missing address and a busy port with
   * the same exception type and a localized message, so this tries another port.
   */
  private static boolean isLocalAddress(String host) {
    try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.getByName(host))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Returns the address that this process announces to others.
   *
   * @param announced the configured address; empty to use the first {@code bind} address
   * @param directive the name of the directive that sets {@code announced}
   * @throws ConfigException if the first {@code bind} argument is not a specific address
   */
  public static String reachable(List<String> bind, String announced, String directive)
      throws ConfigException {
    if (!announced.isEmpty()) {
      return announced;
    }
    if (bind.isEmpty() || parse(bind.getFirst()).isWildcard()) {
      throw new ConfigException(
          "cannot derive an address for other machines to connect to from 'bind': set '"
              + directive
              + "'");
    }
    return parse(bind.getFirst()).host;
  }

  /** Sorts for binding. The IPv6 wildcard precedes the IPv4 one, because it accepts IPv4 too. */
  static List<BindAddress> inOrder(List<BindAddress> addresses) {
    if (addresses.size() < 2) {
      return addresses;
    }
    return addresses.stream()
        .distinct()
        .sorted((a, b) -> Boolean.compare(b.host.equals(ANY_IPV6), a.host.equals(ANY_IPV6)))
        .toList();
  }

  private boolean isWildcard() {
    return host.equals(ANY_IPV4) || host.equals(ANY_IPV6);
  }

  /** Returns whether only clients on this machine can connect to these addresses. */
  public static boolean areLoopback(List<String> bind) {
    try {
      for (BindAddress address : parse(bind)) {
        if (!InetAddress.getByName(address.host()).isLoopbackAddress()) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      return false; // The host is unknown. Binding will fail with a clearer error.
    }
  }
}
