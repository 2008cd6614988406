package io.vedette.auth.login;

/** Parses client addresses of the form {@code host:port}, {@code [host]:port} or {@code path:0}. */
public final class ClientAddress {
  private ClientAddress() {}

  /** Whether the client is on this machine. */
  public static boolean isLoopback(String address) {
    return address.startsWith("127.") || address.startsWith("[::1]") || isFile(address);
  }

  /** Whether this is a Unix socket address, {@code path:0}. */
  public static boolean isFile(String address) {
    return address.endsWith(":0");
  }

  /** The host of {@code host:port} or {@code [host]:port}. */
  public static String host(String address) {
    int colon = address.lastIndexOf(':');
    String host = colon < 0 ? address : address.substring(0, colon);
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }
}
