package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.command.Session;
import java.util.Map;

/**
 * Resolves the write confirmation policy of a client: the connection's own if set, otherwise its
 * user's, otherwise the database's. A null session stands for any client without a policy of its
 * own. Confined to the shard's thread.
 */
final class ConfirmPolicyResolver {
  private final ActiveFallbacks concessions;
  private ConfirmPolicy ofDatabase = ConfirmPolicy.NO;
  private Map<String, ConfirmPolicy> ofUsers = Map.of();

  /** Connections that chose each, by its ordinal. */
  private final int[] choosing = new int[ConfirmPolicy.values().length];

  ConfirmPolicyResolver(ActiveFallbacks concessions) {
    this.concessions = concessions;
  }

  /** Takes over what operators have set. */
  void follow(ConfirmPolicy database, Map<String, ConfirmPolicy> users) {
    ofDatabase = database;
    ofUsers = users;
  }

  /** A client wants a policy of its own; null: none any more. */
  void choose(Session client, ConfirmPolicy policy) {
    count(client.confirmedBy(), -1);
    count(policy, 1);
    client.confirmedBy(policy);
  }

  private void count(ConfirmPolicy chosen, int change) {
    if (chosen != null) {
      choosing[chosen.ordinal()] += change;
    }
  }

  /** Whether anybody wants something confirmed. */
  boolean isAnyConfirmed() {
    for (ConfirmPolicy policy : ConfirmPolicy.values()) {
      if (policy != ConfirmPolicy.NO && isWanted(policy)) {
        return true;
      }
    }
    return false;
  }

  /** Whether anybody wants this policy. */
  boolean isWanted(ConfirmPolicy policy) {
    return policy == ofDatabase || choosing[policy.ordinal()] > 0 || ofUsers.containsValue(policy);
  }

  /** What is wanted for most, whatever can be had. */
  ConfirmPolicy ofDatabase() {
    return ofDatabase;
  }

  /** Who must have what the client writes before it hears of it. */
  ConfirmPolicy ofWrites(Session client) {
    return concessions.inForce(wantedBy(client));
  }

  private ConfirmPolicy wantedBy(Session client) {
    if (client == null) {
      return ofDatabase;
    }
    ConfirmPolicy own = client.confirmedBy();
    // Proxies know their clients, and say on their connections what holds for these.
    if (own == null && !ofUsers.isEmpty() && client.proxy() == null && client.account() != null) {
      own = ofUsers.get(client.account().user().name());
    }
    return own == null ? ofDatabase : own;
  }

  /** Who must have what others wrote before the client may see it. */
  ConfirmPolicy ofReads(Session client) {
    ConfirmPolicy ofMost = ofWrites(null);
    ConfirmPolicy own = ofWrites(client);
    return ofMost.covers(own) ? ofMost : own;
  }
}
