package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.store.keyspace.Keyspace;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Describes one load, with everything that the loading thread needs.
 *
 * @param keyspaces gives an empty key space
 * @param executors creates the command executor for such a key space
 * @param wallMs Unix time in milliseconds
 * @param keyDelayMicros the pause after each key of a snapshot, which may change meanwhile
 */
public record LoadRequest(
    DataFiles files,
    Supplier<Keyspace> keyspaces,
    Function<Keyspace, AofReplayer> executors,
    LongSupplier wallMs,
    LongSupplier keyDelayMicros) {}
