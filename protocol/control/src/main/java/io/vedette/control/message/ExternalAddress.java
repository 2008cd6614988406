package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;

/**
 * The address at which clients reach a proxy or sentinel through a port mapping. Cluster processes
 * and tools never connect to it. An empty host or a port of 0 means that the internal one applies.
 *
 * @param replicaPort replaces a proxy's read-only port
 */
public record ExternalAddress(String host, int port, int replicaPort) {
  public static final ExternalAddress NONE = new ExternalAddress("", 0, 0);

  /** Translates the internal address of the client port. */
  public Endpoint ofClientPort(Endpoint internal) {
    return translate(internal, port);
  }

  /** Translates the internal address of a proxy's read-only port. */
  public Endpoint ofReplicaPort(Endpoint internal) {
    return translate(internal, replicaPort);
  }

  private Endpoint translate(Endpoint internal, int mappedPort) {
    return new Endpoint(
        host.isEmpty() ? internal.host() : host, mappedPort == 0 ? internal.port() : mappedPort);
  }

  void write(WireWriter out) {
    out.writeString(host);
    out.writeLong(port);
    out.writeLong(replicaPort);
  }

  static ExternalAddress read(WireReader in) {
    return new ExternalAddress(in.readString(), in.readInt(), in.readInt());
  }
}
