/**
 * Validates the structure of an RDB without building its values. It covers every value type written
 * by Redis up to 8.8 and Valkey up to 9, including the entries of compact encodings. Start with
 * {@link io.vedette.protocol.rdb.check.RdbCheck}.
 */
package io.vedette.protocol.rdb.check;
