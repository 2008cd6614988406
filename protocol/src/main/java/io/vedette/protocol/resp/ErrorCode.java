package io.vedette.protocol.resp;

import java.util.Arrays;
import java.util.Optional;

/** The prefix of an error with which a process refuses a command, and who retries the command. */
public enum ErrorCode {
  ERR("ERR", Retry.NONE),
  DENIED("DENIED", Retry.NONE),
  NOAUTH("NOAUTH", Retry.NONE),
  WRONGPASS("WRONGPASS", Retry.NONE),
  NOPERM("NOPERM", Retry.NONE),
  OOM("OOM", Retry.NONE),
  MISCONF("MISCONF", Retry.NONE),
  NOREPLICAS("NOREPLICAS", Retry.NONE),
  BUSY("BUSY", Retry.NONE),
  EXECABORT("EXECABORT", Retry.NONE),
  NOMASTERLINK("NOMASTERLINK", Retry.NONE),
  INPROG("INPROG", Retry.NONE),
  NOGOODSLAVE("NOGOODSLAVE", Retry.NONE),
  BALANCED("BALANCED", Retry.NONE),
  /**
   * No copy of this cluster accepts the write. It precedes the shorter prefix, which it contains.
   */
  READONLY_SITE("READONLY This cluster", Retry.NONE),
  READONLY("READONLY", Retry.IN_ORDER),
  LOADING("LOADING", Retry.IN_ORDER),
  MASTERDOWN("MASTERDOWN", Retry.IN_ORDER),
  ELSEWHERE(ProxyCommands.ELSEWHERE, Retry.IN_ORDER),
  LOCKED(ProxyCommands.LOCKED, Retry.IN_ORDER),
  STALE_PROXY(ProxyCommands.STALE_PROXY, Retry.BY_PROXY),
  REPLICA_BEHIND(ProxyCommands.BEHIND, Retry.BY_PROXY),
  TRYAGAIN(ProxyCommands.AGAIN, Retry.BY_PROXY),
  MOVED("MOVED", Retry.BY_CLUSTER_CLIENT),
  CROSSSLOT("CROSSSLOT", Retry.BY_CLUSTER_CLIENT),
  CLUSTERDOWN("CLUSTERDOWN", Retry.BY_CLUSTER_CLIENT);

  /** Who sends a refused command again. */
  public enum Retry {
    /** The application gets the error. */
    NONE,
    /** A proxy resends it. The shard refuses the connection's later commands, to keep the order. */
    IN_ORDER,
    /** A proxy resends it, and keeps the order itself. */
    BY_PROXY,
    /** A Redis Cluster client decides from the error where or when to resend it. */
    BY_CLUSTER_CLIENT
  }

  private final String prefix;
  private final Retry retry;

  ErrorCode(String prefix, Retry retry) {
    this.prefix = prefix;
    this.retry = retry;
  }

  public String prefix() {
    return prefix;
  }

  public Retry retry() {
    return retry;
  }

  /** Parses the start of an error reply; empty if it has none of these prefixes. */
  public static Optional<ErrorCode> startOf(String reply) {
    return Arrays.stream(values()).filter(code -> reply.startsWith(code.prefix)).findFirst();
  }
}
