/**
 * Client-side caching: who has read which keys, and is told when they change. {@link
 * io.vedette.node.subsystem.tracking.CacheInvalidation} hears of reads and changes, and tells.
 */
package io.vedette.node.subsystem.tracking;
