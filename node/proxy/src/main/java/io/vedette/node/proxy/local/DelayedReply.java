package io.vedette.node.proxy.local;

import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Delays the reply to a change until the other processes have applied it. The client's next
 * commands start meanwhile, so the changes of a pipeline share their waits.
 */
final class DelayedReply {
  private DelayedReply() {}

  /** Takes the reply out of the call, and sends it on the loop once the change is delivered. */
  static void until(CompletableFuture<Void> delivered, LocalCall call, Executor loop) {
    if (delivered.isDone()) {
      return;
    }
    byte[] reply = call.out().toByteArray();
    call.out().clear();
    PendingCommand place = call.session().begin(Kind.READ, 0);
    delivered.thenRunAsync(() -> place.answer(reply), loop);
  }
}
