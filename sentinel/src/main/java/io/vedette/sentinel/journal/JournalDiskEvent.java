package io.vedette.sentinel.journal;

/**
 * Published on the actor system's event stream when the journal's disk fails or recovers.
 *
 * @param reason the I/O error; empty after recovery
 */
public record JournalDiskEvent(String reason) {}
