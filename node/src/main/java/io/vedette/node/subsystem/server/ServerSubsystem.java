package io.vedette.node.subsystem.server;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.shutdown.ProcessCommands;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.config.ConfigFile;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.command.CommandError;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the server-wide commands, such as INFO, CONFIG, COMMAND and SHUTDOWN, and reports
 * process information.
 */
public final class ServerSubsystem implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(
          List.of(DebugAccess.ENABLE_PROTECTED_CONFIGS, ReportedVersion.DIRECTIVE),
          ServerInfo.METRICS);

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final ProcessInfo process;
  private final Replication replication;
  private final SlotGuard slots;

  public ServerSubsystem(
      ShardCopyContext copy,
      ProcessInfo process,
      Replication replication,
      SlotGuard slots,
      Optional<ConfigFile> file,
      ProcessCommands.Shutdowns shutdowns,
      RedisVersion defaultVersion) {
    this.copy = copy;
    this.process = process;
    this.replication = replication;
    this.slots = slots;
    ReportedVersion.register(copy, defaultVersion);
    ConfigSet config = copy.settings().config();
    copy.commands()
        .registerLazily(CommandCategory.DANGEROUS, all -> InfoCommand.register(all, copy))
        .registerLazily(
            CommandCategory.ADMIN,
            all -> {
              ConfigCommands.register(
                  all,
                  config,
                  config.get(DebugAccess.ENABLE_PROTECTED_CONFIGS),
                  () -> rewrite(config, file),
                  copy.stats());
              ProcessCommands.register(all, ServerSubsystem::microseconds, shutdowns);
              LolwutCommand.register(all);
            })
        .registerLazily(CommandCategory.CONNECTION, CommandCommands::register);
  }

  private static void rewrite(ConfigSet config, Optional<ConfigFile> file) {
    if (file.isEmpty()) {
      throw new CommandError("ERR The server is running without a config file");
    }
    try {
      file.get().rewrite(config);
      LOG.info("CONFIG REWRITE executed with success.");
    } catch (IOException e) {
      LOG.warn("CONFIG REWRITE failed: {}", e.toString());
      throw new CommandError("ERR Rewriting config file: " + e.getMessage());
    }
  }

  private static long microseconds() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    switch (section) {
      case SERVER -> ServerInfo.server(out, copy, process.identity(), replication, slots);
      case CPU -> ServerInfo.cpu(out, process);
      case STATS -> ServerInfo.rest(out, copy.stats());
      case CLUSTER -> out.count("cluster_enabled", slots.redirectsClients() ? 1 : 0);
      default -> {}
    }
  }
}
