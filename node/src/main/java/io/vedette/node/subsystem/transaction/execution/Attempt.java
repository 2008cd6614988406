package io.vedette.node.subsystem.transaction.execution;

import java.util.function.Consumer;

/**
 * What the branches of one attempt of a transaction have in common.
 *
 * @param timestamp the priority of its locks; a restart keeps it
 * @param post passes an event to the coordinator in a later task, unless the attempt has ended
 */
public record Attempt(
    String id,
    long timestamp,
    boolean isExclusive,
    ClientCall call,
    int handovers,
    Consumer<TransactionEvent> post) {}
