/**
 * Publish/subscribe on a shard copy. Start with {@link io.vedette.node.subsystem.pubsub.PubSub},
 * which tracks subscriptions and delivers messages to the copy's own clients; {@link
 * io.vedette.node.subsystem.pubsub.PubSubCommands} implements the commands.
 */
package io.vedette.node.subsystem.pubsub;
