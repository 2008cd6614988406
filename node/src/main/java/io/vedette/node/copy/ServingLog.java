package io.vedette.node.copy;

import io.vedette.control.message.Outage;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.protocol.resp.Refusal;
import java.util.function.Consumer;

/** Logs when a master stops and resumes accepting writes. Confined to the shard's thread. */
final class ServingLog implements Subsystem {
  /** A handover refuses writes for a shorter time, and the proxies hold them meanwhile. */
  static final int MIN_REFUSAL_MS = 1_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final String shard;
  private final ShardCopyContext copy;
  private final Consumer<String> log;
  private long refusedSinceMs = NEVER;
  private boolean hasServed;
  private boolean isLogged;

  ServingLog(String shard, ShardCopyContext copy, Consumer<String> log) {
    this.shard = shard;
    this.copy = copy;
    this.log = log;
  }

  @Override
  public void tick() {
    // Not writeRefusal, which would make an idle master exclude its failed replicas.
    CopyState state = copy.state();
    Refusal refusal = state.publishRefusal() != null ? state.publishRefusal() : state.diskRefusal();
    long nowMs = copy.clock().monotonicMs();
    if (refusal == null || state.isReplica()) {
      if (isLogged) {
        String end = state.isReplica() ? " has another master" : " accepts writes again";
        log.accept(shard + end + " after " + Outage.duration(nowMs - refusedSinceMs));
      }
      hasServed = !state.isReplica();
      isLogged = false;
      refusedSinceMs = NEVER;
    } else if (hasServed && !isLogged) {
      refusedSinceMs = Math.min(refusedSinceMs, nowMs);
      isLogged = nowMs - refusedSinceMs >= MIN_REFUSAL_MS;
      if (isLogged) {
        log.accept(shard + " has stopped accepting writes: " + refusal.reason());
      }
    }
  }
}
