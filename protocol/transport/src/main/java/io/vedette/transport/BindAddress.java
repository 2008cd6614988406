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

  /** Reads all words of a directive. */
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
   * Opens a socket for each address that is wanted and there.
   *
   * @throws IOException if an address cannot be had without which the process shall not be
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
        if (!address.optional || isHere(address.host)) {
          throw e;
        }
      }
    }
    if (!any) {
      throw new IOException("none of the addresses in 'bind' is available on this machine");
    }
  }

  /**
   * Whether this machine has such an address, and only the port was refused. The JDK's exceptions
   * are of one type for both, and their texts in the machine's language.
   */
  private static boolean isHere(String host) {
    try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.getByName(host))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * The address under which others reach a process.
   *
   * @param announced what the process was told; empty: the first word of {@code bind}
   * @param directive that tells it
   * @throws ConfigException if the first word names no address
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

  /**
   * In the order in which to listen. All of IPv6 comes before all of IPv4: a socket for the one
   * takes the other's connections too.
   */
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
      return false; // Binding fails too, with a clearer error.
    }
  }
}
