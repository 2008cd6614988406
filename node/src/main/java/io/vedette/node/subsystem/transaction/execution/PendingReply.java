package io.vedette.node.subsystem.transaction.execution;

import io.vedette.protocol.resp.ReplyBuffer;
import java.util.List;

/** The reply to a command of a transaction, which may still be on its way from other shards. */
final class PendingReply {
  private final List<PendingReply> pieces;
  private byte[] bytes;

  /** Creates a reply that {@link #complete} provides later. */
  PendingReply() {
    this(List.of());
  }

  /** Creates the reply of a command that was split. */
  PendingReply(List<PendingReply> pieces) {
    this.pieces = pieces;
  }

  static PendingReply of(byte[] bytes) {
    PendingReply reply = new PendingReply();
    reply.complete(bytes);
    return reply;
  }

  static PendingReply ofError(String error) {
    ReplyBuffer out = new ReplyBuffer();
    out.error(error);
    return of(out.toByteArray());
  }

  void complete(byte[] reply) {
    bytes = reply;
  }

  boolean isComplete() {
    return bytes != null || !pieces.isEmpty() && pieces.stream().allMatch(PendingReply::isComplete);
  }

  /** Returns the reply; null until it is complete. */
  byte[] bytes() {
    if (bytes == null && isComplete()) {
      bytes = CommandSplitter.merge(pieces.stream().map(PendingReply::bytes).toList());
    }
    return bytes;
  }
}
