package io.vedette.node.subsystem.client;

import io.vedette.auth.acl.Users;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.TransactionCommands;
import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.engine.client.ClientPolicy;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.RequestCoalescing;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Applies client connection settings ({@code maxclients}, timeouts, buffer limits) and registers
 * the connection commands, CLIENT and MULTI/EXEC.
 */
public final class ClientSubsystem implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(ClientDirectives.all(), ClientInfo.METRICS);

  private static final long SECOND_MS = 1000;

  private final ShardCopyContext copy;
  private final ClientPause pause;
  private final Supplier<BlockedClients> blocked;

  /**
   * Creates the subsystem.
   *
   * @param blocked for INFO; a supplier because the command path is built after the subsystems
   */
  public ClientSubsystem(
      ShardCopyContext copy, PortSettings port, Supplier<BlockedClients> blocked) {
    this.copy = copy;
    this.blocked = blocked;
    ProxyOutputLimits.register(copy);
    port.traffic = copy.stats().traffic();
    port.setRejectionCounter(copy.stats()::recordRejectedConnection);
    follow(copy.settings(), copy.policy(), port);
    copy.settings()
        .subscribe(
            ConnectionDirectives.PROTO_MAX_BULK_LEN,
            value -> {
              port.limits = new RespLimits(value.intValue(), Integer.MAX_VALUE);
              copy.keyspace().maxStringBytes(value);
            });
    RequestCoalescing coalescing = RequestCoalescing.of(copy.ports().loop());
    copy.settings()
        .subscribe(
            ClientDirectives.COALESCE_REQUESTS_US,
            us -> coalescing.setMaxPause(TimeUnit.MICROSECONDS.toNanos(us)));
    this.pause = new ClientPause(copy.clock(), copy.ports().resumeAll());
    ConnectionCommands.register(copy.commands(), copy.authenticator(), copy.clients()::reset);
    Users users = copy.authenticator().users();
    copy.commands()
        .registerLazily(CommandCategory.CONNECTION, all -> ClientCommands.register(all, users))
        .registerLazily(CommandCategory.CONNECTION, pause::register)
        .registerLazily(CommandCategory.TRANSACTION, TransactionCommands::register);
  }

  public ClientPause pause() {
    return pause;
  }

  private static void follow(CopySettings settings, ClientPolicy policy, PortSettings port) {
    settings.subscribe(
        List.of(
            LoginDirectives.MAXCLIENTS,
            ConnectionDirectives.TIMEOUT,
            ClientDirectives.PROTECTED_MODE,
            ClientDirectives.OUTPUT_LIMITS,
            ConnectionDirectives.TCP_KEEPALIVE,
            ConnectionDirectives.QUERY_BUFFER_LIMIT),
        () -> {
          policy.maxClients = settings.get(LoginDirectives.MAXCLIENTS);
          policy.timeoutMs = settings.get(ConnectionDirectives.TIMEOUT) * SECOND_MS;
          policy.protectedMode = settings.get(ClientDirectives.PROTECTED_MODE);
          policy.outputLimits = settings.get(ClientDirectives.OUTPUT_LIMITS);
          port.keepAliveSeconds = settings.get(ConnectionDirectives.TCP_KEEPALIVE);
          port.maxQueryBytes = settings.get(ConnectionDirectives.QUERY_BUFFER_LIMIT);
        });
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.CLIENTS) {
      ClientInfo.report(out, copy, blocked.get());
      out.metricOnly("writes_paused", pause.holdsWrites() ? 1 : 0);
    }
  }
}
