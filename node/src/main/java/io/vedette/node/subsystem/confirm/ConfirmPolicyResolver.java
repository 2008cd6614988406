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
  private final ActiveFallbacks fallbacks;
  private ConfirmPolicy defaultPolicy = ConfirmPolicy.NO;
  private Map<String, ConfirmPolicy> ofUsers = Map.of();

  /** Connections that chose each, by its ordinal. */
  private final int[] choosing = new int[ConfirmPolicy.values().length];

  ConfirmPolicyResolver(ActiveFallbacks fallbacks) {
    this.fallbacks = fallbacks;
  }

  /** Takes over what operators have set. */
  void applySettings(ConfirmPolicy database, Map<String, ConfirmPolicy> users) {
    defaultPolicy = database;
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
    return policy == defaultPolicy
        || choosing[policy.ordinal()] > 0
        || ofUsers.containsValue(policy);
  }

  /** What is wanted for most, whatever can be had. */
  ConfirmPolicy defaultPolicy() {
    return defaultPolicy;
  }

  /** Who must have what the client writes before it hears of it. */
  ConfirmPolicy writePolicy(Session client) {
    return fallbacks.inForce(wantedBy(client));
  }

  private ConfirmPolicy wantedBy(Session client) {
    if (client == null) {
      return defaultPolicy;
    }
    ConfirmPolicy own = client.confirmedBy();
    // Proxies know their clients, and say on their connections what holds for these.
    if (own == null && !ofUsers.isEmpty() && client.proxy() == null && client.account() != null) {
      own = ofUsers.get(client.account().user().name());
    }
    return own == null ? defaultPolicy : own;
  }

  /** Who must have what others wrote before the client may see it. */
  ConfirmPolicy readPolicy(Session client) {
    ConfirmPolicy ofMost = writePolicy(null);
    ConfirmPolicy own = writePolicy(client);
    return ofMost.covers(own) ? ofMost : own;
  }
}
