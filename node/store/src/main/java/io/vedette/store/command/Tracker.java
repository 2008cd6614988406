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
  private final int id;
  private final BiConsumer<Tracker, Execution> reads;

  /**
   * Creates the tracker of a directly connected client.
   *
   * @param id identifies the tracker in the tracking table
   * @param reads called after each of the client's commands
   */
  public Tracker(int id, Session session, BiConsumer<Tracker, Execution> reads) {
    this(id, session, DIRECT, reads);
  }

  /** Creates the tracker of a proxy's client, identified by its ID on that proxy. */
  public Tracker(int id, Session proxy, long client, BiConsumer<Tracker, Execution> reads) {
    this.id = id;
    this.session = proxy;
    this.proxied = client;
    this.reads = reads;
  }

  public int id() {
    return id;
  }

  /** Returns the connection of the client, or of its proxy. */
  public Session session() {
    return session;
  }

  public boolean isProxied() {
    return proxied != DIRECT;
  }

  /** Returns the client's ID on its proxy. */
  public long proxied() {
    return proxied;
  }

  /** Called after a command of the client or its script, while the arguments are still valid. */
  public void onExecuted(Execution x) {
    reads.accept(this, x);
  }
}
