/**
 * Client-side caching (CLIENT TRACKING). Start with {@link
 * io.vedette.node.subsystem.tracking.CacheInvalidation}, which records the keys that clients read
 * and sends invalidation messages when those keys change.
 */
package io.vedette.node.subsystem.tracking;
