package io.vedette.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import io.vedette.auth.acl.User;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/**
 * Authenticates HTTP requests. Local clients have read access without logging in. Remote clients
 * log in with HTTP Basic authentication as an ACL user that has a password.
 *
 * <p>Any website can make a local browser send requests to this port. With DNS rebinding the site's
 * name can resolve to this machine, but it still appears in the {@code Host} header. A request
 * therefore counts as local only if that header is absent, an IP address or {@code localhost}.
 * Cross-site POST requests (CSRF) are recognized by their {@code Origin} header.
 *
 * @param open whether all clients have read access
 */
record WebAuthenticator(boolean open, WebUsers users) {
  private static final String BASIC = "basic ";

  /** Headers added by reverse proxies. A request that has one does not count as local. */
  private static final String[] FORWARDED = {"Forwarded", "X-Forwarded-For", "X-Real-IP"};

  /**
   * The result of authenticating a request.
   *
   * @param failed whether the user name or password was wrong
   */
  record Visitor(boolean isReader, Optional<User> user, boolean failed) {}

  Visitor authenticate(InetAddress from, HttpHeaders headers) {
    boolean near = isNear(from, headers);
    String given = headers.get(HttpHeaderNames.AUTHORIZATION);
    if (given == null) {
      return new Visitor(near || open, near ? users.withoutLogin() : Optional.empty(), false);
    }
    // Remote clients cannot log in as a user without a password.
    Optional<User> user = login(given).filter(found -> near || !found.needsNoPassword());
    return new Visitor(user.isPresent(), user, user.isEmpty());
  }

  private Optional<User> login(String given) {
    if (!given.toLowerCase(Locale.ROOT).startsWith(BASIC)) {
      return Optional.empty();
    }
    try {
      byte[] pair = Base64.getDecoder().decode(given.substring(BASIC.length()).strip());
      // Names and passwords are binary, so decode one char per byte.
      String text = new String(pair, StandardCharsets.ISO_8859_1);
      int colon = text.indexOf(':');
      String name = text.substring(0, Math.max(0, colon));
      return users.login(
          name.isEmpty() ? User.DEFAULT : name,
          text.substring(colon + 1).getBytes(StandardCharsets.ISO_8859_1));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static boolean isNear(InetAddress from, HttpHeaders headers) {
    for (String header : FORWARDED) {
      if (headers.contains(header)) {
        return false;
      }
    }
    String host = host(headers.get(HttpHeaderNames.HOST, ""));
    return from.isLoopbackAddress()
        && (host.isEmpty()
            || host.equalsIgnoreCase("localhost")
            || NetUtil.isValidIpV4Address(host)
            || host.startsWith("["));
  }

  private static String host(String withPort) {
    int colon = withPort.lastIndexOf(':');
    return colon < 0 || withPort.endsWith("]") ? withPort : withPort.substring(0, colon);
  }

  /** Returns whether the request is cross-origin, that is, sent by a web page of another site. */
  static boolean isForeign(HttpHeaders headers) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    return origin != null
        && !origin
            .replaceFirst("^https?://", "")
            .equalsIgnoreCase(headers.get(HttpHeaderNames.HOST));
  }
}
