package io.vedette.sentinel.journal;

/**
 * Told on the actor system's event stream when the journal's disk fails, and when it works again.
 *
 * @param reason what the disk says; empty when all is well again
 */
public record JournalDiskEvent(String reason) {}
