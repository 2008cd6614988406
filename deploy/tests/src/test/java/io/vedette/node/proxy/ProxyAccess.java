package io.vedette.node.proxy;

import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.local.CommandCounter;
import io.vedette.node.proxy.local.LocalCommands;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.node.proxy.routing.CommandRouter;
import io.vedette.protocol.command.CommandTable;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** Assembles the package-private command routing of a proxy for the cluster simulation. */
public final class ProxyAccess {
  private final ProxyCore core;
  private final ClientRegistry registry;
  private final LocalCommands local;
  private final CommandRouter router;

  public ProxyAccess(ProxyProcessInfo facts, ProxyCore core, Executor loop) {
    this.core = core;
    this.registry = facts.clients();
    this.local = new LocalCommands(core, facts, loop);
    this.router = new CommandRouter(core, CommandTable.standard(), local);
  }

  /** Creates the process-wide state of a simulated proxy. */
  public static ProxyProcessInfo processInfo(ProxyConfig config, String runId) {
    ClientRegistry registry = new ClientRegistry(config.maxClients());
    return new ProxyProcessInfo(
        config,
        registry,
        runId,
        1,
        "simulated",
        0,
        new ProxySettings(config, Map.of(), registry),
        new LongAdder(),
        new CommandCounter(),
        config::port);
  }

  /** Registers a new client. */
  public ProxySession open(ClientOutput output, String address, Executor loop) {
    registry.tryEnter();
    ProxyClientInfo info =
        new ProxyClientInfo(registry.nextId(), address, "", core.nowMs(), output::close, loop);
    ProxySession session = new ProxySession(core, router, output, info);
    local.users().onConnected(info);
    registry.add(info);
    return session;
  }

  /** Unregisters a client whose connection has ended. */
  public void close(ProxySession session) {
    session.onClosed(registry);
  }
}
