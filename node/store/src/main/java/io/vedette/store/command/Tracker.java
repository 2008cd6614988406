package io.vedette.store.command;

import java.util.function.BiConsumer;

/**
 * The state of a client that uses client-side caching (CLIENT TRACKING). Other clients have no
 * tracker and cost only a null check. Confined to the shard's thread.
 */
public final class Tracker extends TrackingMode {
  private static final long DIRECT = -1;

  private final Session session;
  private final long proxied;
  private final BiConsumer<Tracker, Execution> reads;

  /**
   * A client of this copy.
   *
   * @param reads hears of every command that the client had executed
   */
  public Tracker(Session session, BiConsumer<Tracker, Execution> reads) {
    this(session, DIRECT, reads);
  }

  /** A client of a proxy, by its id there. */
  public Tracker(Session proxy, long client, BiConsumer<Tracker, Execution> reads) {
    this.session = proxy;
    this.proxied = client;
    this.reads = reads;
  }

  /** Its connection, which may be its proxy's. */
  public Session session() {
    return session;
  }

  /** Whether it is the client of a proxy. */
  public boolean isProxied() {
    return proxied != DIRECT;
  }

  /** Its id at its proxy. */
  public long proxied() {
    return proxied;
  }

  /** A command of the client was executed, perhaps by its script; arguments are still there. */
  public void onExecuted(Execution x) {
    reads.accept(this, x);
  }
}
