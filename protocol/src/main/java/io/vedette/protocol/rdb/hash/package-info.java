/**
 * Reads hashes with field expiration from an RDB, field by field; see {@link
 * io.vedette.protocol.rdb.hash.HashFieldsReader}.
 */
package io.vedette.protocol.rdb.hash;
