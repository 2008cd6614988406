/**
 * The master's side of exactly-once writes through a proxy: it fences a proxy's earlier socket,
 * reports what that socket has executed, and expires the records of proxies that are gone.
 */
package io.vedette.node.subsystem.once;
