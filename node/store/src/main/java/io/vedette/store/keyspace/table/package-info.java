/**
 * The entries of one database, and the extendible hash table that holds them. Commands read
 * entries, but only the keyspace changes a table.
 */
package io.vedette.store.keyspace.table;
