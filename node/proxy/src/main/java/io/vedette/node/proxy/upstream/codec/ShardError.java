package io.vedette.node.proxy.upstream.codec;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.List;
import java.util.stream.Stream;

/** Classifies a shard's reply. Every decision of the proxy to retry a request starts here. */
public enum ShardError {
  /** The whole cluster refuses writes, as a standby does, so no other master would accept them. */
  READONLY_SITE(Retry.NEVER, ErrorCode.READONLY_SITE.prefix()),
  /** The copy is not the master in the proxy's epoch, or cannot act as one yet. */
  REFUSED(Retry.ALWAYS, "READONLY", "LOADING", "MASTERDOWN", ProxyCommands.STALE_PROXY),
  /** The shard is still counting the keys of migrating slots, so DBSIZE would not be exact. */
  COUNTING(Retry.ALWAYS, ProxyCommands.COUNTING),
  /** A cross-shard transaction could not run. */
  TRY_AGAIN(Retry.ALWAYS, ProxyCommands.AGAIN),
  /** The keys of a request that the proxy has built are no longer on one shard. */
  CROSS_SLOT(Retry.ALWAYS, "CROSSSLOT"),

  /** A script is running. */
  BUSY(Retry.FOR_THE_PROXY, "BUSY "),
  NO_REPLICAS(Retry.FOR_THE_PROXY, "NOREPLICAS "),

  /** A replica has not reached the required offset, or a master would have to hold the reply. */
  BEHIND(Retry.AS_INSTRUCTED, ProxyCommands.BEHIND + " "),
  /** A script needs keys of other shards. */
  ELSEWHERE(Retry.AS_INSTRUCTED, ProxyCommands.ELSEWHERE + " "),
  /** A transaction has locked the keys. */
  LOCKED(Retry.AS_INSTRUCTED, ProxyCommands.LOCKED),

  /**
   * The master has executed the command but cannot confirm its writes. The prefix matches the
   * messages "The command was executed, but ..." and "The cross-shard command may or may not ...".
   * A script can return the same text, so this holds only for replies to the proxy's own commands.
   */
  UNCONFIRMED(Retry.IF_READ, "UNKNOWN The c"),
  UNKNOWN(Retry.IF_READ, "UNKNOWN "),
  UNBLOCKED(Retry.IF_READ, "UNBLOCKED"),

  EXEC_ABORT(Retry.NEVER, "EXECABORT"),
  /** Any other error, or no error. */
  NONE(Retry.NEVER);

  private enum Retry {
    /** Not executed, and a single server would not return this error. */
    ALWAYS,
    /** Not executed. A client gets the error, as it would from a single server. */
    FOR_THE_PROXY,
    /** Not executed. The error tells the sender of the request how to continue. */
    AS_INSTRUCTED,
    /** Possibly executed. */
    IF_READ,
    NEVER
  }

  private static final ShardError[] ALL = values();

  /** The prefix of the error for an EXEC that was itself refused. The reason follows it. */
  public static final String EXEC_REFUSED_PREFIX = "EXECABORT Transaction discarded because of: ";

  private static final byte[] EXEC_REFUSED = ReplyBytes.ascii("-" + EXEC_REFUSED_PREFIX);

  private static final byte[] AWAITS_HANDOVER =
      ReplyBytes.ascii("-" + ProxyCommands.AWAITS_HANDOVER);

  private final Retry retry;
  private final List<byte[]> prefixes;

  ShardError(Retry retry, String... prefixes) {
    this.retry = retry;
    this.prefixes = Stream.of(prefixes).map(ReplyBytes::ascii).toList();
  }

  public static ShardError of(byte[] bytes, int from, int to) {
    if (to <= from || bytes[from] != '-') {
      return NONE;
    }
    if (ReplyBytes.startsWith(EXEC_REFUSED, bytes, from, to)
        && withPrefixAt(bytes, from + EXEC_REFUSED.length, to) == REFUSED) {
      return REFUSED;
    }
    return withPrefixAt(bytes, from + 1, to);
  }

  private static ShardError withPrefixAt(byte[] bytes, int from, int to) {
    for (ShardError error : ALL) {
      if (error.matches(bytes, from, to)) {
        return error;
      }
    }
    return NONE;
  }

  private boolean matches(byte[] bytes, int from, int to) {
    for (int i = 0; i < prefixes.size(); i++) {
      if (ReplyBytes.startsWith(prefixes.get(i), bytes, from, to)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a request that serves a client's command may be repeated without telling the client.
   */
  public boolean isRetryable(boolean isWrite) {
    return retry == Retry.ALWAYS || retry == Retry.IF_READ && !isWrite;
  }

  /** Whether the copy executed nothing and may accept the same request later. */
  public boolean isUnavailable() {
    return retry == Retry.ALWAYS || retry == Retry.FOR_THE_PROXY;
  }

  /** Whether a reply that is {@link #REFUSED} concerns only writes. */
  public static boolean refusesOnlyWrites(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(AWAITS_HANDOVER, bytes, from, to);
  }

  /** Whether a node has examined a value for CONFIG SET, and refuses it. */
  public static boolean isRefusedSetting(byte[] reply) {
    return ReplyBytes.startsWith(
        ReplyBytes.ascii("-ERR CONFIG SET failed"), reply, 0, reply.length);
  }
}
