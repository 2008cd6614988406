package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import java.io.IOException;
import java.util.Optional;

/** Asks each process of a cluster for its HTTP port, which the sentinels do not report. */
final class HttpPorts {
  private static final String DIRECTIVE = "http-port";
  private static final int TIMEOUT_MS = 2000;

  private HttpPorts() {}

  /** Returns the inventory with the HTTP address of each process that reports one. */
  static ClusterInventory find(ClusterInventory inventory) {
    return new ClusterInventory(
        inventory.shards(),
        inventory.replicas(),
        Parallel.each(
            inventory.processes(),
            one ->
                one.http().isPresent() || one.condition() != Condition.RUNNING
                    ? one
                    : one.withHttp(ask(one, inventory.access()))),
        inventory.access());
  }

  private static Optional<Address> ask(Entry process, ClientAccess access) {
    try (RespClient client = RespClient.connect(process.address(), TIMEOUT_MS, access)) {
      Reply configReply =
          process.role() == ProcessRole.SENTINEL
              ? client.call("SENTINEL", "CONFIG", "GET", DIRECTIVE)
              : client.call("CONFIG", "GET", DIRECTIVE);
      return Optional.ofNullable(configReply.fields().get(DIRECTIVE))
          .map(port -> Integer.parseInt(port.text()))
          .filter(port -> port != 0)
          .map(port -> new Address(process.address().host(), port));
    } catch (IOException | NumberFormatException _) {
      // The user may lack permission, or a node without shard 0 may listen on another port.
      return Optional.empty();
    }
  }
}
