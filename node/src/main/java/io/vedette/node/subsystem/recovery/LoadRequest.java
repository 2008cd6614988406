package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.AofReplayer;
import io.vedette.store.keyspace.Keyspace;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One load, with all that it needs on the thread that does it.
 *
 * @param keyspaces gives an empty key space
 * @param executors gives what executes commands against such a key space
 * @param wallMs Unix time in milliseconds
 * @param keyDelayMicros the pause after each key of a snapshot, which may change meanwhile
 */
public record LoadRequest(
    DataFiles files,
    Supplier<Keyspace> keyspaces,
    Function<Keyspace, AofReplayer> executors,
    LongSupplier wallMs,
    LongSupplier keyDelayMicros) {}
