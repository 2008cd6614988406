package io.vedette.node.engine.wait;

import io.vedette.node.engine.runtime.SubsystemMessage;

/** The messages that a shard copy sends itself for the WAIT and WAITAOF of clients and proxies. */
public sealed interface WaitMessage extends SubsystemMessage
    permits WaitMessage.AwaitOffset, WaitResult {
  OffsetWait request();

  /** Starts a wait, unless the copy has left the history or the role that its offset belongs to. */
  record AwaitOffset(OffsetWait request, String historyId, boolean isReplica)
      implements WaitMessage {}
}
