/**
 * The client sessions of a proxy event loop: their settings, subscriptions, tracked keys and
 * transactions, and the order of their replies. Start with {@link
 * io.vedette.node.proxy.client.ProxyCore}, which drives the sessions and upstream connections of a
 * loop, and {@link io.vedette.node.proxy.client.ProxySession}, the state of one client. The package
 * does no I/O.
 */
package io.vedette.node.proxy.client;
