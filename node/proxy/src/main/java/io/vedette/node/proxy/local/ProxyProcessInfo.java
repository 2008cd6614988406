package io.vedette.node.proxy.local;

import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.protocol.topology.Endpoint;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/**
 * The process-wide state of a proxy, which all event loops share and INFO reports. Thread-safe.
 *
 * @param config the startup configuration
 * @param clients all clients of the process
 * @param runId 40 hexadecimal digits, new at every start
 * @param pid the process ID
 * @param transport the name of the transport in use
 * @param startedAtMicros the wall-clock time of the start
 * @param settings the proxy's own settings
 * @param rejected the number of connections rejected because there were too many clients
 * @param commands the command counter for all event loops
 * @param port supplies the port on which the proxy actually listens for clients
 */
public record ProxyProcessInfo(
    ProxyConfig config,
    ClientRegistry clients,
    String runId,
    long pid,
    String transport,
    long startedAtMicros,
    ProxySettings settings,
    LongAdder rejected,
    CommandCounter commands,
    IntSupplier port) {
  /** Returns the address of the client port that Sentinel clients receive. */
  public Endpoint announcedAddress() {
    return config.external().ofClientPort(new Endpoint(config.host(), port.getAsInt()));
  }
}
