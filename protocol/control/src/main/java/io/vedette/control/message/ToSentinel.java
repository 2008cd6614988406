package io.vedette.control.message;

/** A message that the sentinel actor ({@code /user/sentinel}) of a process understands. */
public sealed interface ToSentinel extends ControlMessage
    permits Announce,
        HeartbeatReply,
        HealthReport,
        FilesDamaged,
        FenceAck,
        CaughtUp,
        CancelMigrations,
        DownVotes,
        RequestVote,
        Vote,
        Propose,
        Accepted,
        TopologyUpdate {}
