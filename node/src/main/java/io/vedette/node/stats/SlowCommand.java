package io.vedette.node.stats;

/**
 * A slow log entry.
 *
 * @param atSeconds when the command was executed, in Unix seconds
 */
public record SlowCommand(
    long id,
    long atSeconds,
    long tookMicros,
    byte[][] arguments,
    String clientAddress,
    String clientName) {}
