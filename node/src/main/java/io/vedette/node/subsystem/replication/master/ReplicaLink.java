package io.vedette.node.subsystem.replication.master;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;

/**
 * The actor for a master's connection to one replica. It owns the connection in both directions
 * from PSYNC on; {@link ReplicaLinkCore} makes the decisions. Spawn it on the shard's dispatcher,
 * which is the event loop of the connection.
 *
 * <p>Supervision: stop. A restarted link would not know how much of the stream it has sent. It
 * closes the connection and tells the shard, and the replica reconnects with its own offset.
 */
public final class ReplicaLink {
  private ReplicaLink() {}

  public static Behavior<ReplicaLinkMessage> create(ReplicaLinkCore core) {
    Behavior<ReplicaLinkMessage> link = Behaviors.receiveMessage(message -> handle(core, message));
    return Behaviors.supervise(link).onFailure(SupervisorStrategy.stop());
  }

  private static Behavior<ReplicaLinkMessage> handle(
      ReplicaLinkCore core, ReplicaLinkMessage message) {
    try {
      core.on(message);
    } catch (RuntimeException | Error e) {
      core.fail("unexpected failure: " + e);
      // Wrapped, because Akka would stop the whole process for an OutOfMemoryError.
      throw new IllegalStateException("The link to a replica failed", e);
    }
    return message instanceof ReplicaLinkMessage.Close ? Behaviors.stopped() : Behaviors.same();
  }
}
