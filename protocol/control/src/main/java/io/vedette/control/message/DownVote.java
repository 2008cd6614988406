package io.vedette.control.message;

/**
 * A sentinel's vote that one shard copy is subjectively down (SDOWN).
 *
 * @param epoch the shard's epoch at the time of the vote; a vote about a former master is ignored
 * @param dead whether the process is certainly gone: its port refuses connections, or it has
 *     restarted with another incarnation
 */
public record DownVote(String shard, String node, long epoch, boolean dead) {}
