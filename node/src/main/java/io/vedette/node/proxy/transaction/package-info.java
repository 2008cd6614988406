/** Hands cross-shard commands to a shard master, which coordinates them, and retries them. */
package io.vedette.node.proxy.transaction;
