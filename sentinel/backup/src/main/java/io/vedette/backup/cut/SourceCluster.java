package io.vedette.backup.cut;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import java.io.IOException;
import java.util.Map;

/** The cluster that is being backed up. Methods may block. */
public interface SourceCluster {
  /** Returns credentials that the masters accept for all commands. */
  ClientAccess access();

  /** Returns the current master of every shard, by shard name. The answer may be out of date. */
  Map<String, Address> masters() throws IOException;
}
