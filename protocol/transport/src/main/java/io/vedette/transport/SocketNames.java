package io.vedette.transport;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.atomic.AtomicLong;

/** Formats socket addresses and assigns process-wide unique connection ids. Thread-safe. */
public final class SocketNames {
  /**
   * The source of connection ids. They are unique in the process, because the clients of all its
   * shard copies appear in one log.
   */
  private static final AtomicLong IDS = new AtomicLong();

  private SocketNames() {}

  public static long newId() {
    return IDS.incrementAndGet();
  }

  /** {@code host:port}; empty if there is none, as when the connection is closed already. */
  public static String of(SocketAddress address) {
    if (!(address instanceof InetSocketAddress inet)) {
      return "";
    }
    String host = NetUtil.toAddressString(inet.getAddress());
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + inet.getPort();
  }
}
