package io.vedette.node.proxy.client.shared;

import io.vedette.control.ProcessDescriptor;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The other proxies of the database, as the sentinels and their own heartbeats report them. All
 * times are monotonic. Thread-safe.
 */
public final class PeerProxies {
  /** A proxy is silent after three missed heartbeats. */
  public static final long SILENT_MS = 3_000;

  /** A proxy that has been silent for this long no longer makes commands fail. */
  public static final long FORGET_MS = 30_000;

  /** Runs a command on another proxy. */
  public interface Transport {
    /** Returns the RESP2 reply with one char for each byte; fails if there is none in time. */
    CompletableFuture<String> send(Endpoint control, byte[] request);
  }

  /** Another proxy, with the time when it was last known to run. */
  public record Peer(String name, Endpoint control, long seenMs, ClientCounts counts) {
    public boolean isSilent(long nowMs) {
      return nowMs - seenMs >= SILENT_MS;
    }
  }

  private final Map<Endpoint, Peer> peers = new LinkedHashMap<>();
  private volatile Transport transport;

  /** Sets the transport. Call it before the first peer is reported. */
  public void setTransport(Transport transport) {
    this.transport = transport;
  }

  public Transport transport() {
    return transport;
  }

  public synchronized void onHeartbeat(Peer peer) {
    peers.put(peer.control(), peer);
  }

  /** Applies a sentinel's list of the other proxies. */
  public synchronized void onListed(List<ProcessDescriptor> listed, long nowMs) {
    Set<Endpoint> members = new HashSet<>();
    for (ProcessDescriptor proxy : listed) {
      members.add(proxy.control());
      if (proxy.isAlive()) {
        // A running proxy that sends no heartbeat to this one is silent, but is never forgotten.
        peers.merge(
            proxy.control(),
            new Peer(proxy.name(), proxy.control(), nowMs - SILENT_MS, ClientCounts.NONE),
            (known, silent) -> known.isSilent(nowMs) ? silent : known);
      }
    }
    // A sentinel that has just started may not know every running proxy.
    peers.values().removeIf(peer -> peer.isSilent(nowMs) && !members.contains(peer.control()));
  }

  /** Returns the proxies that may have clients. */
  public synchronized List<Peer> all(long nowMs) {
    return peers.values().stream().filter(peer -> nowMs - peer.seenMs() < FORGET_MS).toList();
  }

  /** Returns the proxies that are not silent. */
  public List<Peer> reachable(long nowMs) {
    return all(nowMs).stream().filter(peer -> !peer.isSilent(nowMs)).toList();
  }
}
