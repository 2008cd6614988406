/** The interfaces through which other code observes a keyspace. */
package io.vedette.store.keyspace.listener;
