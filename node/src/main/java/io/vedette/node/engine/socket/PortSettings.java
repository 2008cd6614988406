package io.vedette.node.engine.socket;

import io.vedette.node.stats.NetworkStats;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.transport.ConnectionDirectives;
import java.util.function.BooleanSupplier;

/**
 * The current settings for a shard copy's connections, with Redis's defaults. Confined to the
 * shard's thread.
 */
public final class PortSettings {
  /** Limits of clients that may run commands: {@code proto-max-bulk-len}. */
  public RespLimits limits = RespLimits.AUTHENTICATED;

  /** {@code client-query-buffer-limit}: the maximum size of a partly received command. */
  public long maxQueryBytes = RespLimits.MAX_QUERY_BUFFER_BYTES;

  /** Whether a client must authenticate before the limits above apply to it. */
  public BooleanSupplier passwordRequired = () -> false;

  public NetworkStats traffic = new NetworkStats();

  /** {@code tcp-keepalive} for new connections; 0 disables it. */
  public int keepAliveSeconds = ConnectionDirectives.TCP_KEEPALIVE.defaultValue();

  final MemoryLedger ledger;

  private Runnable rejectionCounter = () -> {};

  public PortSettings(MemoryLedger ledger) {
    this.ledger = ledger;
  }

  /** Sets the counter of connections that are rejected before they reach the copy. */
  public void setRejectionCounter(Runnable counter) {
    rejectionCounter = counter;
  }

  void recordRejection() {
    rejectionCounter.run();
  }
}
