package io.vedette.control.message;

/**
 * The address at which Redis Cluster clients reach a node, from its {@code cluster-announce-*}
 * directives. An empty string or 0 means that the node's internal value applies.
 *
 * @param ipv6 replaces {@code ip} for clients that are connected over IPv6
 * @param portBase the copy of shard k is announced on portBase + k
 * @param tlsPortBase replaces {@code portBase} for clients that are connected with TLS
 * @param busPort the control port that CLUSTER NODES shows
 */
public record AnnouncedAddress(
    String ip, String ipv6, String hostname, int portBase, int tlsPortBase, int busPort) {
  public static final AnnouncedAddress NONE = new AnnouncedAddress("", "", "", 0, 0, 0);

  static void write(WireWriter out, AnnouncedAddress address) {
    out.writeString(address.ip);
    out.writeString(address.ipv6);
    out.writeString(address.hostname);
    out.writeLong(address.portBase);
    out.writeLong(address.tlsPortBase);
    out.writeLong(address.busPort);
  }

  static AnnouncedAddress read(WireReader in) {
    return new AnnouncedAddress(
        in.readString(),
        in.readString(),
        in.readString(),
        in.readInt(),
        in.readInt(),
        in.readInt());
  }
}
