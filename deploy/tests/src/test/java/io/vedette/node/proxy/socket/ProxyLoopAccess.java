package io.vedette.node.proxy.socket;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.node.proxy.upstream.link.UpstreamHandshake;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.tests.simulation.world.SimChannel;
import io.vedette.tests.simulation.world.SimEventLoop;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import io.vedette.transport.Dialer;
import io.vedette.transport.OutboundHandler;
import io.vedette.transport.Transport;

/** Runs the package-private {@link ProxyLoop} and its handlers in a simulated process. */
public final class ProxyLoopAccess {
  private final SimEventLoop eventLoop;
  private final ProxyLoop loop;

  public ProxyLoopAccess(SimEventLoop eventLoop, MemoryLedger ledger, ProxyProcessInfo info) {
    SimProcess process = eventLoop.process();
    UpstreamHandshake handshake =
        new UpstreamHandshake(process.host(), info.config().masterAuth(), true);
    this.eventLoop = eventLoop;
    this.loop =
        new ProxyLoop(Transport.NIO, eventLoop, ledger, info, handshake) {
          @Override
          void updateClock() {
            core().updateClock(process.monotonicNs());
          }

          @Override
          public long wallMicros() {
            return process.wallMs() * 1000;
          }

          @Override
          public int randomBelow(int bound) {
            return process.scheduler().random().nextInt(bound);
          }

          @Override
          public boolean hasRoomForConnection() {
            return true;
          }

          @Override
          Runnable dial(Dialer.Call call, OutboundHandler handler) {
            return SimChannel.connect(eventLoop, call.to(), handler)::close;
          }

          @Override
          Runnable guard(String name, Runnable task) {
            return task;
          }

          @Override
          public void onClientAborted(String client, Throwable cause) {
            throw new AssertionError("aborted " + client, cause);
          }
        };
  }

  public ProxyCore core() {
    return loop.core();
  }

  public void onTopology(Topology topology) {
    loop.onTopology(topology);
  }

  public SimChannel accept(SimSocket socket) {
    return SimChannel.accept(eventLoop, socket, new ProxyConnection(loop, null, false));
  }
}
