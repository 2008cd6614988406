package io.vedette.store.keyspace.eviction;

/** The values of {@code maxmemory-policy}. */
public enum EvictionPolicy {
  VOLATILE_LRU(Order.IDLE, true),
  VOLATILE_LFU(Order.RARE, true),
  VOLATILE_RANDOM(Order.RANDOM, true),
  VOLATILE_TTL(Order.TTL, true),
  ALLKEYS_LRU(Order.IDLE, false),
  ALLKEYS_LFU(Order.RARE, false),
  ALLKEYS_RANDOM(Order.RANDOM, false),
  /** Evicts nothing. Commands that need memory are refused. */
  NOEVICTION(Order.NONE, false);

  /** The criterion for ranking eviction candidates. */
  enum Order {
    IDLE,
    RARE,
    TTL,
    RANDOM,
    NONE
  }

  final Order order;
  final boolean onlyExpiring;

  EvictionPolicy(Order order, boolean onlyExpiring) {
    this.order = order;
    this.onlyExpiring = onlyExpiring;
  }

  /** Whether this is an LFU policy. */
  public boolean usesLfu() {
    return order == Order.RARE;
  }
}
