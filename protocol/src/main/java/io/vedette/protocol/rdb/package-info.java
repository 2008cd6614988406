/**
 * A streaming reader and writer for the RDB snapshot format, independent of files and sockets.
 * Start with {@link io.vedette.protocol.rdb.RdbReader} and {@link
 * io.vedette.protocol.rdb.RdbWriter}.
 *
 * <p>This package handles the file structure: header, auxiliary fields, databases, expiry times and
 * checksum. Each value type writes its own encoding through the writer, and an {@link
 * io.vedette.protocol.rdb.RdbVisitor} supplies the decoder for each type.
 *
 * <p>Vedette normally writes version 10, which Redis 7.0 and later can load. {@link
 * io.vedette.protocol.rdb.RdbFormat} defines the supported versions, and {@link
 * io.vedette.protocol.rdb.RdbDialect} covers the differences between Redis and Valkey.
 */
package io.vedette.protocol.rdb;
