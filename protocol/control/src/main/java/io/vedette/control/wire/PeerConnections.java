package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The outgoing control connections of a process, one per peer. Confined to the event loop, except
 * for {@link #silent} and {@link #open}.
 */
final class PeerConnections {
  private final Function<Endpoint, PeerConnection> factory;
  private final Map<Endpoint, PeerConnection> peers = new HashMap<>();
  private volatile Map<Endpoint, Long> silentPeers = Map.of();
  private volatile Set<Endpoint> openPeers = Set.of();

  PeerConnections(Function<Endpoint, PeerConnection> factory) {
    this.factory = factory;
  }

  /** Returns the connection to a peer, and creates it if there is none. */
  PeerConnection to(Endpoint peer) {
    return peers.computeIfAbsent(peer, factory);
  }

  /** Returns the peers that did not respond at the last tick, and for how many milliseconds. */
  Map<Endpoint, Long> silent() {
    return silentPeers;
  }

  /** Returns the peers to which a connection was open at the last tick. */
  Set<Endpoint> open() {
    return openPeers;
  }

  boolean isOpen(Endpoint peer) {
    return peers.containsKey(peer) && peers.get(peer).isOpen();
  }

  boolean areAllOpen() {
    return openPeers.size() == peers.size();
  }

  void announceDatabase() {
    peers.values().forEach(PeerConnection::announceDatabase);
  }

  void closeAll() {
    peers.values().forEach(PeerConnection::close);
    peers.clear();
  }

  /** Drives each connection's timeouts, and drops the connections that are no longer used. */
  void tick() {
    boolean hasSilentPeer = false;
    boolean hasNewOpenPeer = false;
    int openCount = 0;
    for (Iterator<Map.Entry<Endpoint, PeerConnection>> all = peers.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<Endpoint, PeerConnection> entry = all.next();
      PeerConnection peer = entry.getValue();
      peer.tick();
      if (peer.isForgotten()) {
        peer.close();
        all.remove();
        continue;
      }
      hasSilentPeer |= peer.silentMs() >= PeerState.SILENT_MS;
      if (peer.isOpen()) {
        openCount++;
        hasNewOpenPeer |= !openPeers.contains(entry.getKey());
      }
    }
    if (hasSilentPeer
        || hasNewOpenPeer
        || openCount != openPeers.size()
        || !silentPeers.isEmpty()) {
      publishPeerStates();
    }
  }

  private void publishPeerStates() {
    Map<Endpoint, Long> silent = new HashMap<>();
    Set<Endpoint> open = new HashSet<>();
    peers.forEach((address, peer) -> {
      long silentMs = peer.silentMs();
      if (silentMs >= PeerState.SILENT_MS) {
        silent.put(address, silentMs);
      }
      if (peer.isOpen()) {
        open.add(address);
      }
    });
    silentPeers = Map.copyOf(silent);
    openPeers = Set.copyOf(open);
  }
}
