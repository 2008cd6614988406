package io.vedette.store.keyspace.eviction;

/** The values of {@code maxmemory-policy}. */
public enum EvictionPolicy {
  VOLATILE_LRU(Order.IDLE, true),
  VOLATILE_LFU(Order.RARE, true),
  VOLATILE_RANDOM(Order.RANDOM, true),
  VOLATILE_TTL(Order.TTL, true),
  VOLATILE_LRM(Order.IDLE, true),
  ALLKEYS_LRU(Order.IDLE, false),
  ALLKEYS_LFU(Order.RARE, false),
  ALLKEYS_RANDOM(Order.RANDOM, false),
  ALLKEYS_LRM(Order.IDLE, false),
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

  /**
   * Whether only writes end a key's idle time, so that the least recently modified key goes first.
   */
  public boolean ignoresReads() {
    return this == VOLATILE_LRM || this == ALLKEYS_LRM;
  }

  /** Whether this is an LFU policy. */
  public boolean usesLfu() {
    return order == Order.RARE;
  }
}
