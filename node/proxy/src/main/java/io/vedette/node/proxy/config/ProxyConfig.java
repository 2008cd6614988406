package io.vedette.node.proxy.config;

import io.vedette.control.message.ExternalAddress;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.CpuList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The startup configuration of a proxy.
 *
 * @param name the proxy's name, unique within the database
 * @param database the name of the database that it serves
 * @param bind the addresses to listen on
 * @param host the address at which clients and other processes reach this proxy
 * @param port the RESP port for clients; 0 lets the operating system choose
 * @param replicaPort the read-only port, which the sentinels list as a replica; 0 for none
 * @param external the address at which clients reach the ports through a port mapping
 * @param control the control address of this process
 * @param sentinels shared with the node, if the proxy is embedded in one
 * @param requirePass the password for clients; empty for none
 * @param isProtected whether remote clients are rejected while no password is required
 * @param masterAuth the password that the proxy sends to the shards; empty for none
 * @param members tests whether a password is that of another process of the cluster
 * @param databases the number of databases that SELECT accepts; the same as on the shards
 * @param maxClients the maximum number of client connections
 * @param timeoutSeconds the idle time after which a client is disconnected; 0 for never
 * @param backlog {@code tcp-backlog}
 * @param parkTimeoutMs the maximum time that a command waits for a master
 * @param parkMaxBytes the maximum total size of the commands that wait for masters
 * @param atomicCommands {@code proxy-atomic-commands}
 * @param closesSubscribersOnLoss whether subscribers that may have missed messages are disconnected
 * @param coalesceUs the longest pause to batch requests; 0 for none
 * @param eventLoops the number of event loops, at least 1
 * @param processors the CPUs on which the event loops may run
 * @param zone the value of {@code availability-zone}; empty if not set
 */
public record ProxyConfig(
    String name,
    String database,
    List<String> bind,
    String host,
    int port,
    int replicaPort,
    ExternalAddress external,
    Endpoint control,
    SentinelDirectory sentinels,
    String requirePass,
    boolean isProtected,
    Supplier<String> masterAuth,
    Predicate<byte[]> members,
    int databases,
    int maxClients,
    int timeoutSeconds,
    int backlog,
    long parkTimeoutMs,
    long parkMaxBytes,
    AtomicCommandsMode atomicCommands,
    boolean closesSubscribersOnLoss,
    int coalesceUs,
    int eventLoops,
    CpuList processors,
    String zone,
    DatabaseDirectives databaseDirectives) {
  public ProxyConfig {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(database, "database");
    Objects.requireNonNull(control, "control");
    bind = List.copyOf(bind);

    if (eventLoops < 1 || databases < 1 || parkTimeoutMs < 1 || parkMaxBytes < 0) {
      throw new IllegalArgumentException("a proxy configuration value is out of range");
    }
  }
}
