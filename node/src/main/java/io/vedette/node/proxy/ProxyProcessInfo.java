package io.vedette.node.proxy;

import io.vedette.node.proxy.client.ClientRegistry;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/**
 * What INFO tells about this proxy process beyond one event loop. Safe for any thread.
 *
 * @param config of the process
 * @param clients all clients of the process
 * @param runId 40 hexadecimal digits, new at every start
 * @param pid of the process
 * @param transport name of the transport in use
 * @param startedAtMicros wall clock
 * @param settings the proxy's own
 * @param rejected connections refused because there were too many clients
 * @param commands of all event loops
 * @param port tells the actual port for clients
 */
record ProxyProcessInfo(
    ProxyConfig config,
    ClientRegistry clients,
    String runId,
    long pid,
    String transport,
    long startedAtMicros,
    ProxySettings settings,
    LongAdder rejected,
    CommandCounter commands,
    IntSupplier port) {}
