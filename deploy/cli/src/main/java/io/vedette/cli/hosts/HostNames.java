package io.vedette.cli.hosts;

import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The names and addresses by which the hosts of a cluster reach each other. */
final class HostNames {
  private static final int MAX_HOSTS = 64;
  private static final String NAME = "[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_])?";

  /** Matches anything that resembles an IPv4 address, including a mistyped one. */
  private static final String DIGITS = "[0-9.]+";

  private static final String FOUR_NUMBERS = "\\d+(\\.\\d+){3}";

  private HostNames() {}

  /** Validates the hosts and normalizes them for configuration files. */
  static List<String> parse(List<String> hostArguments) {
    List<String> hosts = new ArrayList<>();
    Set<Object> known = new HashSet<>();
    for (String word : hostArguments) {
      String host = word.strip().replaceFirst("^\\[(.*)]$", "$1");
      if (!isAddress(host) && (!host.matches(NAME) || host.matches(DIGITS))) {
        throw new ClusterException(
            "--hosts: '" + word + "' is not a valid host name or IP address");
      }
      if (!known.add(isAddress(host) ? InetAddress.ofLiteral(host) : lowerCase(host))) {
        throw new ClusterException(
            "--hosts: " + host + " is listed twice; each host runs one node");
      }
      if (hostArguments.size() > 1 && isLocal(host)) {
        throw new ClusterException(
            "--hosts: other hosts cannot reach " + host + "; use its network name or address");
      }
      hosts.add(host);
    }
    if (hosts.size() > MAX_HOSTS) {
      throw new ClusterException("--hosts: at most " + MAX_HOSTS + " hosts are supported");
    }
    return hosts;
  }

  /** Returns whether the host is an IP address literal. */
  static boolean isAddress(String host) {
    if (host.indexOf('%') >= 0 || host.matches(DIGITS) && !host.matches(FOUR_NUMBERS)) {
      return false;
    }
    try {
      InetAddress.ofLiteral(host);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns whether the name resolves to an address of this machine. Blocking. */
  static boolean isOwn(String host) {
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        // Debian maps a machine's own name to 127.0.1.1, which no interface lists.
        if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns whether other machines cannot use this name or address. */
  static boolean isLocal(String host) {
    if (!isAddress(host)) {
      return lowerCase(host).equals("localhost");
    }
    InetAddress address = InetAddress.ofLiteral(host);
    return address.isLoopbackAddress() || address.isAnyLocalAddress();
  }

  private static String lowerCase(String host) {
    return host.toLowerCase(Locale.ROOT);
  }
}
