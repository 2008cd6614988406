package io.vedette.node.subsystem.replication.common;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/** The replica's view of its master and of the link to it. Confined to the shard's thread. */
public final class MasterView {
  /** The state of the link. */
  public enum Link {
    CONNECT("connect"),
    CONNECTING("connecting"),
    HANDSHAKE("handshake"),
    SYNC("sync"),
    CONNECTED("connected");

    private final String roleName;

    Link(String roleName) {
      this.roleName = roleName;
    }

    /** Returns the state's name in ROLE. */
    public String roleName() {
      return roleName;
    }
  }

  /**
   * The master of a relay: a shard's master on a standby, to which a sentinel sends the archive.
   * Its link always counts as up, so that it serves its replicas while the archive is unavailable.
   */
  public static final Endpoint ARCHIVE = new Endpoint("archive", 0);

  private final Endpoint endpoint;
  private boolean isFenced;
  private Link link = Link.CONNECT;
  private long downSinceMs;
  private long lastInputMs;
  private long receivedSnapshotBytes;
  private List<String> upstream = List.of();

  public MasterView(Endpoint endpoint, long nowMs) {
    this.endpoint = endpoint;
    this.downSinceMs = nowMs;
    this.lastInputMs = nowMs;
  }

  public void changed(Link newLink, long nowMs) {
    if (link == Link.CONNECTED && newLink != Link.CONNECTED) {
      downSinceMs = nowMs;
    }
    if (newLink == Link.SYNC && link != Link.SYNC) {
      receivedSnapshotBytes = 0;
    }
    link = newLink;
    lastInputMs = nowMs;
  }

  /** Records a local disconnect. The downtime counts from the master's last input. */
  public void cut() {
    changed(Link.CONNECT, lastInputMs);
  }

  public void received(long nowMs) {
    lastInputMs = nowMs;
  }

  public void receivedSnapshot(long totalBytes, long nowMs) {
    receivedSnapshotBytes = totalBytes;
    lastInputMs = nowMs;
  }

  public void upstream(List<String> runIds) {
    upstream = List.copyOf(runIds);
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  public Link link() {
    return link;
  }

  /** Whether the link is streaming. */
  public boolean isUp() {
    return link == Link.CONNECTED || isArchive();
  }

  public boolean isArchive() {
    return endpoint == ARCHIVE;
  }

  /** Returns how long the link has been down; 0 while it is up. */
  public long downMs(long nowMs) {
    return isUp() ? 0 : Math.max(0, nowMs - downSinceMs);
  }

  /** Returns the time since the last input from the master. */
  public long idleMs(long nowMs) {
    return Math.max(0, nowMs - lastInputMs);
  }

  /** Bytes of the snapshot that is being received. */
  public long receivedSnapshotBytes() {
    return receivedSnapshotBytes;
  }

  /** Returns the known run IDs of the master and of its upstream masters. */
  public List<String> upstream() {
    return upstream;
  }

  /** Marks this as a fenced copy from which the replica catches up during an election. */
  public void markFenced() {
    isFenced = true;
  }

  public boolean isFenced() {
    return isFenced;
  }
}
