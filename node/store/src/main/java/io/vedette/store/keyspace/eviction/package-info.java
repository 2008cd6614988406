/** Chooses and evicts keys under {@code maxmemory-policy}. */
package io.vedette.store.keyspace.eviction;
