package io.vedette.cluster.view;

import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory.Entry;
import java.io.IOException;
import java.util.List;

/** Removes a lost proxy from the sentinels, each of which keeps its own list. Blocking. */
public record ProxyLeave(ClusterInventory inventory, String name) {
  /** Returns whether the name belongs to a proxy. An embedded proxy has its node's name. */
  public boolean isProxy() {
    return !named().isEmpty() && named().stream().allMatch(it -> it.role() == ProcessRole.PROXY);
  }

  private List<Entry> named() {
    return inventory.processes().stream().filter(it -> it.name().equals(name)).toList();
  }

  public void remove() {
    if (named().stream().anyMatch(Entry::isAlive)) {
      throw new ClusterException(name + " is running: stop it, and it leaves by itself");
    }
    for (SentinelReport sentinel :
        new SentinelRequests(inventory, Timeout.whileProgressing(), _ -> {}).reports()) {
      if (sentinel.document().processes().stream().anyMatch(it -> it.name().equals(name))) {
        try (RespClient client =
            RespClient.connect(sentinel.address(), SentinelReport.TIMEOUT_MS, inventory.access())) {
          client.require("SENTINEL", "LEAVE", name);
        } catch (IOException e) {
          String title = "the sentinel at " + sentinel.address();
          throw new ClusterException(title + " still lists " + name + ": " + e.getMessage(), e);
        }
      }
    }
  }
}
