/**
 * The rules for clients that shard copies and proxies share: output buffer limits, tracking options
 * and the format of MONITOR.
 */
package io.vedette.store.client;
