/**
 * Reads Redis streams from an RDB incrementally. {@link
 * io.vedette.protocol.rdb.stream.StreamReader} parses a stream and passes its contents to a {@link
 * io.vedette.protocol.rdb.stream.StreamVisitor}.
 *
 * <p>It supports RDB types 15, 19, 21, 26 and 27, as written by Redis 5, 7.0, 7.2, 8.6 and 8.8.
 */
package io.vedette.protocol.rdb.stream;
