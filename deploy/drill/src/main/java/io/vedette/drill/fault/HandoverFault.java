package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.view.ClusterInventory;
import java.io.IOException;
import java.time.Duration;

/** Asks the sentinels for a handover from a healthy master. */
record HandoverFault(ClusterInventory roster, String shard) implements FaultInjector {
  private static final int TIMEOUT_MS = 2_000;
  private static final Duration DONE = Duration.ofSeconds(10);

  @Override
  public String victim() {
    return "requested through a sentinel";
  }

  @Override
  public void injectFault() {
    String refusal = "no sentinel is known";
    for (Address sentinel : roster.sentinels()) {
      try (RespClient client = RespClient.connect(sentinel, TIMEOUT_MS, roster.access())) {
        Reply before = master(client);
        client.require("SENTINEL", "FAILOVER", shard);
        if (Await.until(DONE, () -> !master(client).equals(before))) {
          return;
        }
        refusal = sentinel + " did not promote a new master within " + DONE.toSeconds() + " s";
        break;
      } catch (IOException e) {
        refusal = sentinel + ": " + e.getMessage();
      }
    }
    throw new ClusterException("handover failed: " + refusal);
  }

  private Reply master(RespClient sentinel) {
    try {
      return sentinel.require("SENTINEL", "GET-MASTER-ADDR-BY-NAME", shard);
    } catch (IOException e) {
      throw new ClusterException("the sentinel stopped responding: " + e.getMessage(), e);
    }
  }

  @Override
  public void heal() {
    // The old master follows the new one by itself.
  }
}
