/**
 * The hash type. A hash is a listpack while it is small, and a hash table beyond {@code
 * hash-max-listpack-entries} or {@code hash-max-listpack-value}. Start with {@code HashValue} and
 * {@code HashCommands}; {@code ExpiringHash} adds field expiry.
 */
package io.vedette.store.type.hash;
