package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.client.MonitorLine;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Implements MONITOR in the proxy: sends the commands of all of this proxy's clients, on any event
 * loop, to the monitoring clients. Thread-safe.
 */
public final class ProxyMonitors {
  private static final byte[] OK = {'+', 'O', 'K', '\r', '\n'};

  private final List<ProxyClientInfo> watching = new CopyOnWriteArrayList<>();

  /** Handles MONITOR. All earlier commands of the client must be answered. */
  public void add(ProxySession session) {
    ProxyClientInfo client = session.info();
    if (client.isMonitor() || client.isGone()) {
      session.ok();
      return;
    }
    PendingCommand place = session.begin(PendingCommand.Kind.READ, 0);
    client.monitor =
        new ScriptMonitor(
            session,
            () -> {
              watching.add(client);
              place.answer(OK);
            });
    client.monitor.followMasters();
    session.pauseUntilAnswered();
  }

  /** Ends MONITOR mode. Call it on the client's event loop. */
  public void remove(ProxyClientInfo client) {
    ScriptMonitor monitor = client.monitor;
    if (monitor != null) {
      client.monitor = null;
      monitor.close();
      watching.remove(client);
    }
  }

  public boolean isEmpty() {
    return watching.isEmpty();
  }

  /**
   * Sends a started command to the monitors.
   *
   * @param core the core of the calling event loop
   * @param db the database that was selected before the command
   */
  public void feed(
      ProxyCore core,
      CommandSpec spec,
      ProxyClientInfo by,
      int db,
      CommandBatch batch,
      int command) {
    if (!MonitorLine.isShown(spec) && !spec.runsScript()) {
      return;
    }
    byte[] line = MonitorLine.of(spec, db, by.remoteAddress(), batch, command, core.wallMicros());
    for (ProxyClientInfo client : watching) {
      if (client.session.runsOn(core)) {
        client.session.output.push(line, 0, line.length);
      } else {
        client.loop.execute(() -> client.session.output.push(line, 0, line.length));
      }
    }
  }
}
