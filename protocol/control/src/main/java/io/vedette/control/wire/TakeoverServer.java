package io.vedette.control.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the control port to a new process that replaces this one, at the request of its {@link
 * TakeoverClient}. If the new process exits before this one does, the port is reopened.
 */
final class TakeoverServer {
  private static final Logger LOG = LoggerFactory.getLogger("Control");
  private static final int RETRY_MS = 200;

  /**
   * How long to wait after closing the port, which is released only when its event loop polls
   * again.
   */
  private static final int FREE_MS = 20;

  private final EventLoop loop;
  private final ControlPort port;
  private final Runnable closeConnections;
  private String host;
  private int number;
  private volatile Consumer<String> sharePorts;
  private volatile boolean isOpen;
  private volatile boolean hasYielded;

  /**
   * @param closeConnections closes this process's outgoing control connections
   */
  TakeoverServer(EventLoop loop, ControlPort port, Runnable closeConnections) {
    this.loop = loop;
    this.port = port;
    this.closeConnections = closeConnections;
  }

  void open(String where, int at) throws IOException {
    host = where;
    number = at;
    port.open(where, at);
    isOpen = true;
  }

  /** Returns whether this process owns its control address. */
  boolean isInPlace() {
    return isOpen && !hasYielded;
  }

  void allowTakeover(Consumer<String> sharing) {
    sharePorts = sharing;
  }

  boolean hasYielded() {
    return hasYielded;
  }

  void onSuccessor(Channel successor, long pid, String handoffSocket) {
    Optional<ProcessHandle> process = ProcessHandle.of(pid);
    if (sharePorts == null || hasYielded || process.isEmpty()) {
      successor.close();
      return;
    }
    LOG.info("Process {} is taking over from this process", pid);
    sharePorts.accept(handoffSocket);
    hasYielded = true;
    closeConnections.run();
    port.closeAllExcept(successor);
    loop.schedule(() -> answer(successor), FREE_MS, TimeUnit.MILLISECONDS);
    process.get().onExit().thenRun(() -> loop.execute(() -> resume(pid)));
  }

  private static void answer(Channel successor) {
    byte[] reply = ControlFrames.takeoverAccepted(ProcessHandle.current().pid());
    successor
        .writeAndFlush(FrameHandler.withLength(successor, reply))
        .addListener(ChannelFutureListener.CLOSE);
  }

  private void resume(long pid) {
    LOG.warn("Process {} exited before completing the takeover; this process keeps running", pid);
    reopen();
  }

  private void reopen() {
    port.bind(host, number)
        .addListener((ChannelFuture bound) -> {
          if (bound.isSuccess()) {
            hasYielded = false;
          } else {
            loop.schedule(this::reopen, RETRY_MS, TimeUnit.MILLISECONDS);
          }
        });
  }
}
