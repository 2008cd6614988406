package io.vedette.node.subsystem.control;

import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.state.LwwStore;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest topology that a node has received, kept across restarts. Sentinels that have lost
 * their directories recover the topology from it. The node itself takes no role from a stored
 * topology, because that may be outdated. Not thread-safe.
 */
public final class StoredTopology {
  /** What the node does with a topology from a sentinel. */
  public enum Verdict {
    APPLY,
    /**
     * The sentinel's topology is older than the stored one, so the node must send {@link #newest}
     * to the sentinel.
     */
    OUTDATED,
    /** The node's directory belongs to another database of the same name. */
    FOREIGN
  }

  private static final Logger LOG = LoggerFactory.getLogger("Node");

  private final NodeIdentity node;
  private final LwwStore store;
  private Topology newest;

  /** Reads the store, and blocks while doing so. */
  public StoredTopology(NodeIdentity node, LwwStore store) {
    this.node = node;
    this.store = store;
    this.newest = decode(String.join("", store.load()));
  }

  private static Topology decode(String text) {
    try {
      return !text.isEmpty()
              && MessageCodec.decode(Base64.getDecoder().decode(text))
                  instanceof TopologyUpdate update
          ? update.topology()
          : Topology.none();
    } catch (MalformedMessageException | IllegalArgumentException e) {
      LOG.warn("Ignoring the file 'topology' in the data directory: {}", e.getMessage());
      return Topology.none();
    }
  }

  public TopologyStamp stamp() {
    return newest.stamp();
  }

  /** Returns the ID of the database whose copies this node has, or {@link Topology#NO_ID}. */
  public long ownerId() {
    return newest.shardsOn(node.name()).isEmpty() ? Topology.NO_ID : newest.databaseId();
  }

  /** Returns the reply to a sentinel that is behind. */
  public TopologyUpdate newest() {
    return new TopologyUpdate(node.control(), newest);
  }

  /** Judges a topology, and stores it if it is the newest. */
  public Verdict offer(Topology offered) {
    if (offered.isNone() || stamp().supersedes(offered.stamp())) {
      return Verdict.OUTDATED;
    }
    if (DatabaseCheck.areDifferent(ownerId(), offered.databaseId())) {
      return Verdict.FOREIGN;
    }
    // A topology with a database ID replaces one that predates IDs, regardless of version.
    boolean isOtherId =
        offered.databaseId() != Topology.NO_ID && offered.databaseId() != newest.databaseId();
    if (isOtherId || offered.version().isNewerThan(newest.version())) {
      newest = offered;
      store.save(List.of(Base64.getEncoder().encodeToString(MessageCodec.encode(newest()))));
    }
    return Verdict.APPLY;
  }
}
