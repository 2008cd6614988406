/** The internal commands that proxies send to a shard copy. Start with {@code ProxyHandlers}. */
package io.vedette.node.subsystem.control.proxy;
