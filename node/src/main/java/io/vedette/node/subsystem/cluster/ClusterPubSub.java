package io.vedette.node.subsystem.cluster;

import io.vedette.control.message.Published;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.pubsub.PubSub;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.slots.SlotMigrationState;
import io.vedette.store.command.CommandError;

/**
 * Forwards published messages to all nodes, as Redis Cluster does. Confined to the shard's thread.
 */
final class ClusterPubSub {
  private final CopyMembership membership;
  private final Replication replication;
  private final SlotMigrationState slots;
  private final PubSub pubSub;
  private final ControlSubsystem control;

  ClusterPubSub(
      CopyMembership membership,
      Replication replication,
      SlotMigrationState slots,
      PubSub pubSub,
      ControlSubsystem control) {
    this.membership = membership;
    this.replication = replication;
    this.slots = slots;
    this.pubSub = pubSub;
    this.control = control;
  }

  /** Turns the forwarding of published messages on or off. */
  void follow(boolean isOn) {
    pubSub.relay(isOn ? this::send : null);
    control.onPublished(
        isOn ? message -> pubSub.deliverRelayed(message.channel(), message.payload()) : _ -> {});
  }

  private Runnable send(byte[] channel, byte[] payload) {
    if ((long) channel.length + payload.length > Published.MAX_BYTES) {
      throw new CommandError(
          "ERR messages broadcast to all nodes are limited to "
              + Published.MAX_BYTES
              + " bytes; use SPUBLISH for larger ones");
    }
    // A master's replicas get the message through the replication stream.
    String only = replication.isReplica() ? membership.node().name() : "";
    Published message =
        new Published(membership.node().control(), membership.shard(), only, channel, payload);
    return () ->
        slots.topology().shards().stream()
            .flatMap(shard -> shard.copies().stream())
            .map(copy -> copy.control())
            .distinct()
            .forEach(node -> membership.peers().accept(node, message));
  }
}
