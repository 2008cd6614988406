package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.command.Session;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Resolves the write confirmation policy of a client: the connection's own if set, otherwise its
 * user's, otherwise the database's. A null session stands for any client without a policy of its
 * own. Confined to the shard's thread.
 */
final class ConfirmPolicyResolver {
  private final ActiveFallbacks fallbacks;
  private ConfirmPolicy defaultPolicy = ConfirmPolicy.NO;
  private Map<String, ConfirmPolicy> ofUsers = Map.of();

  /** The number of connections that chose each policy, indexed by ordinal. */
  private final int[] choosing = new int[ConfirmPolicy.values().length];

  ConfirmPolicyResolver(ActiveFallbacks fallbacks) {
    this.fallbacks = fallbacks;
  }

  void applySettings(ConfirmPolicy database, Map<String, ConfirmPolicy> users) {
    defaultPolicy = database;
    ofUsers = users;
  }

  /** Sets a connection's own policy; null clears it. */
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

  /** Whether any policy in use requires confirmation. */
  boolean isAnyConfirmed() {
    for (ConfirmPolicy policy : ConfirmPolicy.values()) {
      if (policy != ConfirmPolicy.NO && isWanted(policy)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the database, a user or a connection uses this policy. */
  boolean isWanted(ConfirmPolicy policy) {
    return policy == defaultPolicy
        || choosing[policy.ordinal()] > 0
        || ofUsers.containsValue(policy);
  }

  /** Whether the effective policy of any client passes the test. */
  boolean anyEffectivePolicy(Predicate<ConfirmPolicy> test) {
    return Stream.of(ConfirmPolicy.values())
        .filter(this::isWanted)
        .map(fallbacks::effectivePolicy)
        .anyMatch(test);
  }

  /** Returns the database's configured policy, ignoring fallbacks. */
  ConfirmPolicy defaultPolicy() {
    return defaultPolicy;
  }

  /** Returns the effective policy for the client's writes. */
  ConfirmPolicy writePolicy(Session client) {
    return fallbacks.effectivePolicy(wantedBy(client));
  }

  private ConfirmPolicy wantedBy(Session client) {
    if (client == null) {
      return defaultPolicy;
    }
    ConfirmPolicy own = client.confirmedBy();
    // A proxy resolves per-user policies itself and sets them on its connections.
    if (own == null && !ofUsers.isEmpty() && client.proxy() == null && client.account() != null) {
      own = ofUsers.get(client.account().user().name());
    }
    return own == null ? defaultPolicy : own;
  }

  /** Returns the policy that other clients' writes must meet before this client sees them. */
  ConfirmPolicy readPolicy(Session client) {
    ConfirmPolicy defaultWritePolicy = writePolicy(null);
    ConfirmPolicy own = writePolicy(client);
    return defaultWritePolicy.covers(own) ? defaultWritePolicy : own;
  }
}
