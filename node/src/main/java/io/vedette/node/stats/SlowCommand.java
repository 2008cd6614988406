package io.vedette.node.stats;

/**
 * A command that took long.
 *
 * @param atSeconds when it was executed, since 1970
 */
public record SlowCommand(
    long id,
    long atSeconds,
    long tookMicros,
    byte[][] arguments,
    String clientAddress,
    String clientName) {}
