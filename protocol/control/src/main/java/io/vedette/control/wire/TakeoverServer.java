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
  private static final int AGAIN_MS = 200;

  /** A port that was closed is free when its event loop has looked for events once more. */
  private static final int FREE_MS = 20;

  private final EventLoop loop;
  private final ControlPort port;
  private final Runnable hangUp;
  private String host;
  private int number;
  private volatile Consumer<String> sharePorts;
  private volatile boolean isOpen;
  private volatile boolean hasYielded;

  /**
   * @param hangUp closes what this process has opened to others
   */
  TakeoverServer(EventLoop loop, ControlPort port, Runnable hangUp) {
    this.loop = loop;
    this.port = port;
    this.hangUp = hangUp;
  }

  void open(String where, int at) throws IOException {
    host = where;
    number = at;
    port.open(where, at);
    isOpen = true;
  }

  /** Whether this process is the one whom others find at its control address. */
  boolean isInPlace() {
    return isOpen && !hasYielded;
  }

  void allowTakeover(Consumer<String> sharing) {
    sharePorts = sharing;
  }

  boolean hasYielded() {
    return hasYielded;
  }

  void onSuccessor(Channel successor, long pid, String acceptor) {
    Optional<ProcessHandle> process = ProcessHandle.of(pid);
    if (sharePorts == null || hasYielded || process.isEmpty()) {
      successor.close();
      return;
    }
    LOG.info("Process {} is taking over from this process", pid);
    sharePorts.accept(acceptor);
    hasYielded = true;
    hangUp.run();
    port.closeBut(successor);
    loop.schedule(() -> answer(successor), FREE_MS, TimeUnit.MILLISECONDS);
    process.get().onExit().thenRun(() -> loop.execute(() -> resume(pid)));
  }

  private static void answer(Channel successor) {
    FrameHandler.write(successor, ControlFrames.yield(ProcessHandle.current().pid()));
    successor.writeAndFlush(successor.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
  }

  private void resume(long pid) {
    LOG.warn("Process {} exited before completing the takeover; this process keeps running", pid);
    openAgain();
  }

  private void openAgain() {
    port.bind(host, number)
        .addListener(
            (ChannelFuture bound) -> {
              if (bound.isSuccess()) {
                hasYielded = false;
              } else {
                loop.schedule(this::openAgain, AGAIN_MS, TimeUnit.MILLISECONDS);
              }
            });
  }
}
