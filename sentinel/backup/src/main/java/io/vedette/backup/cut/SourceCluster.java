package io.vedette.backup.cut;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The cluster that is being backed up. Methods may block. */
public interface SourceCluster {
  /** Returns credentials that the masters accept for all commands. */
  ClientAccess access();

  /** Returns the current master of every shard, by shard name. The answer may be out of date. */
  Map<String, Address> masters() throws IOException;

  /** Returns the cluster's {@link io.vedette.protocol.topology.SiteState#term}. */
  default long term() {
    return 0;
  }

  /** Returns the cluster's {@link io.vedette.protocol.topology.SiteState#cutMs}. */
  default long termStartMs() {
    return 0;
  }

  /** Returns the cluster's database ID; {@link Topology#NO_ID} if it is unknown. */
  default long databaseId() {
    return Topology.NO_ID;
  }

  /** Returns the current users and settings; empty if they are not to be archived. */
  default Optional<ArchivedConfiguration> configuration() throws IOException {
    return Optional.empty();
  }
}
