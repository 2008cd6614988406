package io.vedette.node.subsystem.diagnostics;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.client.MonitorLine;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import java.util.LinkedHashSet;
import java.util.Set;

/** Sends executed commands to the clients in MONITOR mode. Confined to the shard's thread. */
public final class MonitorClients {
  private final ServerContext server;
  private final Set<Session> watching = new LinkedHashSet<>();

  MonitorClients(ServerContext server) {
    this.server = server;
  }

  void add(Session session) {
    session.setMonitor(true);
    watching.add(session);
  }

  public void remove(Session session) {
    if (session.isMonitor()) {
      session.setMonitor(false);
      watching.remove(session);
    }
  }

  boolean isEmpty() {
    return watching.isEmpty();
  }

  /** Sends an executed command to the monitors, unless it is hidden like admin commands. */
  void feed(CommandSpec spec, Session by, CommandBatch batch, int command, long nowMicros) {
    if (MonitorLine.isShown(spec)) {
      feedUnfiltered(spec, by, batch, command, nowMicros);
    }
  }

  void feedUnfiltered(
      CommandSpec spec, Session by, CommandBatch batch, int command, long nowMicros) {
    byte[] line = MonitorLine.of(spec, by.db(), by.remoteAddress(), batch, command, nowMicros);
    for (Session session : watching) {
      server.push(session, line, 0, line.length);
    }
  }
}
