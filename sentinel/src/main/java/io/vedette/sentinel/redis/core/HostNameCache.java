package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A non-blocking DNS cache. A query returns the cached result and starts a lookup for later
 * queries.
 */
final class HostNameCache {
  private static final Pattern ADDRESS =
      Pattern.compile("[0-9]+(\\.[0-9]+){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]*(%\\w+)?");
  private static final long REFRESH_MS = 1_000;
  private static final long FORGET_MS = 60_000;
  private static final int MAX_NAMES = 10_000;

  private static final class Name {
    /** The last resolved address; null if there is none. */
    String address;

    boolean isLookupPending;
    long dueMs;
    long usedMs;
  }

  private final SentinelContext context;
  private final Map<String, Name> names = new HashMap<>();

  HostNameCache(SentinelContext context) {
    this.context = context;
  }

  static boolean isAddress(String host) {
    return ADDRESS.matcher(host).matches();
  }

  /** Whether the host is an IP address, or {@code resolve-hostnames} is on. */
  boolean isAllowed(String host) {
    return isAddress(host) || context.settings.resolvesNames();
  }

  /** Whether the endpoint is allowed and resolved, so that it can be compared with others. */
  boolean isKnown(Endpoint endpoint) {
    return isAllowed(endpoint.host()) && isAddress(address(endpoint.host()));
  }

  boolean areSame(Endpoint one, Endpoint other) {
    return one.port() == other.port()
        && (one.host().equalsIgnoreCase(other.host())
            || address(one.host()).equals(address(other.host())));
  }

  /** Returns the endpoint to announce and save, according to {@code announce-hostnames}. */
  Endpoint announced(Endpoint endpoint) {
    return context.settings.announcesNames()
        ? endpoint
        : new Endpoint(address(endpoint.host()), endpoint.port());
  }

  /** Returns the cached address, or the host name if it is not resolved yet. */
  String address(String host) {
    if (isAddress(host)) {
      return host;
    }
    Name name = use(host);
    if (name == null) {
      return host;
    }
    if (context.settings.resolvesNames() && !name.isLookupPending && context.nowMs >= name.dueMs) {
      name.isLookupPending = true;
      context.order(new RedisSentinelEffect.LookUp(host));
    }
    return name.address == null ? host : name.address;
  }

  /**
   * @param address null if the lookup failed; the previous address then stays in use
   */
  void onResolved(String host, String address) {
    Name name = use(host);
    if (name != null) {
      name.isLookupPending = false;
      name.dueMs = context.nowMs + REFRESH_MS;
      name.address = address == null ? name.address : address;
    }
  }

  void forgetUnused() {
    names.values().removeIf(name -> context.nowMs - name.usedMs > FORGET_MS);
  }

  /** Returns or creates a host's entry; null if the cache is full. */
  private Name use(String host) {
    Name name = names.computeIfAbsent(host, _ -> names.size() < MAX_NAMES ? new Name() : null);
    if (name != null) {
      name.usedMs = context.nowMs;
    }
    return name;
  }
}
