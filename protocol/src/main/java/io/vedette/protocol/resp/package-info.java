/**
 * Parsing and encoding of the Redis protocol (RESP2 and RESP3), independent of sockets.
 *
 * <p>Start with {@link io.vedette.protocol.resp.RequestParser}, which parses requests into a {@link
 * io.vedette.protocol.resp.CommandBatch}, and {@link io.vedette.protocol.resp.ReplyBuffer}, which
 * encodes replies. {@link io.vedette.protocol.resp.ReplyScanner} finds reply boundaries, and {@link
 * io.vedette.protocol.resp.ProxyCommands} documents the internal commands between proxies and
 * masters. Limits and error messages follow Redis 7.2.
 */
package io.vedette.protocol.resp;
