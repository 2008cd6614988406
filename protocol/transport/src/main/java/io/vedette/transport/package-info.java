/**
 * The Netty networking layer shared by shard copies, proxies and the connections between processes.
 *
 * <p>Start with {@link io.vedette.transport.Transport}, which selects io_uring, epoll or NIO once
 * per process. {@link io.vedette.transport.OutputMemory} limits unread replies, {@link
 * io.vedette.transport.HostResolver} resolves names off the event loops, and {@link
 * io.vedette.transport.DeadPeerDetector} closes broken connections. {@link
 * io.vedette.transport.SharedPort} and {@link io.vedette.transport.SocketHandoffChannel} let a new
 * process take over ports and connections.
 */
package io.vedette.transport;
