/**
 * The Pub/Sub code that shard copies and the proxy share. {@code SubscriberIndex} maps names to
 * subscribers, {@code Subscriptions} holds the names of one client, and {@code PubSubFrames}
 * encodes what subscribers receive. The package uses no Akka, Netty or clock.
 */
package io.vedette.store.channel;
