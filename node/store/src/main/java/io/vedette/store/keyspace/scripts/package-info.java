/** The scripts and function libraries that are stored with the data. */
package io.vedette.store.keyspace.scripts;
