package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.protocol.topology.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Sends one request to one shard copy, master or replica, over a dedicated connection. Does no I/O
 * itself; confined to its event loop.
 */
final class DirectRequest implements SocketOwner {
  /** The default timeout, including the time to connect. */
  static final long TIMEOUT_MS = 5000;

  private final UpstreamContext core;
  private final ShardState shard;
  private final ShardTarget target;
  private final int protocol;
  private final byte[] request;
  private final long requestedAtMs;
  private final long timeoutMs;

  /** Receives the reply or an error; null after it has been called. */
  private Consumer<byte[]> requester;

  private UpstreamSocket socket;

  DirectRequest(
      UpstreamContext core,
      ShardState shard,
      Endpoint copy,
      int protocol,
      byte[] request,
      long timeoutMs,
      Consumer<byte[]> requester) {
    this.timeoutMs = timeoutMs;
    this.core = core;
    this.shard = shard;
    this.protocol = protocol;
    this.target = new ShardTarget(shard.name(), copy, 0, 0);
    this.request = request;
    this.requester = requester;
    this.requestedAtMs = core.nowMs();
  }

  void ask() {
    socket = core.connect(this);
    core.scheduleTick();
  }

  @Override
  public ShardState shard() {
    return shard;
  }

  @Override
  public ShardTarget target() {
    return target;
  }

  @Override
  public boolean wantsMaster() {
    return false;
  }

  @Override
  public int protocol() {
    return protocol;
  }

  @Override
  public void onReady(UpstreamSocket which) {
    which.write(request, 0, request.length);
    which.flush();
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    answer(Arrays.copyOfRange(bytes, from, to));
    return true;
  }

  /** A copy that is busy with a script has been reached, and would give the request this reply. */
  @Override
  public void onRejected(byte[] bytes, int from, int to) {
    if (ShardError.of(bytes, from, to) == ShardError.BUSY) {
      answer(Arrays.copyOfRange(bytes, from, to));
    }
  }

  @Override
  public void onConnectFailed(UpstreamSocket which) {
    fail("cannot connect");
  }

  @Override
  public void onSocketLost(UpstreamSocket which) {
    fail("the connection was lost");
  }

  @Override
  public void onProgress() {
    // Nothing to do: only one reply is expected.
  }

  /** Applies the timeout; returns whether the request is still pending. */
  boolean tick() {
    if (requester != null && core.nowMs() - requestedAtMs > timeoutMs) {
      fail("no reply within " + timeoutMs + " ms");
    }
    return requester != null;
  }

  private void fail(String reason) {
    answer((ShardState.UNREACHED + reason + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  private void answer(byte[] reply) {
    Consumer<byte[]> waiting = requester;
    requester = null;
    if (waiting != null) {
      socket.close();
      waiting.accept(reply);
    }
  }
}
