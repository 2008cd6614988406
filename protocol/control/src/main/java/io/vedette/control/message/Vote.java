package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;

/**
 * A sentinel's reply to a candidate's {@link RequestVote}, sent after the decision is on disk.
 *
 * @param asked the epoch of the request
 * @param granted whether the sender gives the candidate its only vote in that epoch
 * @param epoch the sender's current epoch; higher than {@code asked} if the candidate is outdated
 */
public record Vote(Endpoint from, long asked, boolean granted, long epoch) implements ToSentinel {}
