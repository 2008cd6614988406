package io.vedette.node.stats;

import io.vedette.store.client.WaitCause;

/**
 * A slow log entry.
 *
 * @param atSeconds when the command was executed, in Unix seconds
 * @param waitedFor the main cause of the duration; null if that is the execution
 */
public record SlowCommand(
    long id,
    long atSeconds,
    long tookMicros,
    byte[][] arguments,
    String clientAddress,
    String clientName,
    WaitCause waitedFor) {}
