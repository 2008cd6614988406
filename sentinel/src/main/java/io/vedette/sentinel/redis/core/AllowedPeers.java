package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.IpLiterals;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of {@code sentinel allowed-peers}: the hosts at which other sentinels may run.
 *
 * <p>Host names are not resolved, because the owner of a name could change its address between the
 * check and the connection.
 */
final class AllowedPeers {
  private static final Pattern NAME = Pattern.compile("(\\*\\.)?[\\w.-]*[a-z][\\w.-]*");

  private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):([1-9]\\d{0,4})");
  private static final int ANY_PORT = 0;
  private static final int MAX_PORT = 65_535;

  private record Rule(Predicate<String> hosts, int port) {
    boolean matches(Endpoint peer) {
      return (port == ANY_PORT || port == peer.port())
          && hosts.test(peer.host().toLowerCase(Locale.ROOT));
    }
  }

  private final List<Rule> rules;

  /**
   * @param text IP addresses, CIDR networks, host names and {@code *.domain}, each with an optional
   *     port, separated by spaces
   * @throws IllegalArgumentException if an entry is invalid
   */
  AllowedPeers(String text) {
    rules =
        Stream.of(text.toLowerCase(Locale.ROOT).split(" "))
            .filter(entry -> !entry.isEmpty())
            .map(AllowedPeers::parseRule)
            .toList();
  }

  boolean isRestricted() {
    return !rules.isEmpty();
  }

  boolean allows(Endpoint peer) {
    return !isRestricted() || rules.stream().anyMatch(rule -> rule.matches(peer));
  }

  /** Whether an entry names the peer's port too, which excludes other processes on its host. */
  boolean listsWithPort(Endpoint peer) {
    return rules.stream().anyMatch(rule -> rule.port != ANY_PORT && rule.matches(peer));
  }

  private static Rule parseRule(String entry) {
    Matcher parts = WITH_PORT.matcher(entry);
    if (!parts.matches()) {
      return new Rule(parseHosts(entry), ANY_PORT);
    }
    int port = Integer.parseInt(parts.group(3));
    if (port > MAX_PORT) {
      throw new IllegalArgumentException("'" + entry + "' has an invalid port");
    }
    return new Rule(parseHosts(parts.group(1) == null ? parts.group(2) : parts.group(1)), port);
  }

  private static Predicate<String> parseHosts(String entry) {
    if (NAME.matcher(entry).matches()) {
      return entry.startsWith("*")
          ? host -> NAME.matcher(host).matches() && host.endsWith(entry.substring(1))
          : entry::equals;
    }
    String[] parts = entry.split("/", 2);
    byte[] network = addressBytes(parts[0]);
    int bits = Byte.SIZE * network.length;
    String prefix = parts.length == 1 ? Integer.toString(bits) : parts[1];
    if (bits == 0 || !prefix.matches("\\d{1,3}") || Integer.parseInt(prefix) > bits) {
      throw new IllegalArgumentException(
          "'" + entry + "' is not an IP address, a CIDR network or a host name");
    }
    int hostBits = bits - Integer.parseInt(prefix);
    return host -> {
      byte[] address = addressBytes(host);
      return address.length == network.length
          && new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= hostBits;
    };
  }

  /** Returns no bytes if the host is not an IP address. */
  private static byte[] addressBytes(String host) {
    return HostNameCache.isAddress(host) ? IpLiterals.parse(host) : new byte[0];
  }
}
