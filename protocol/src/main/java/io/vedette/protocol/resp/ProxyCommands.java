package io.vedette.protocol.resp;

/**
 * Defines the internal {@code VEDETTE} commands that a proxy sends to a shard master. They travel
 * on the upstream connection, a RESP connection that the proxy's clients share. They are specific
 * to Vedette and used only by the two ends of that connection.
 *
 * <p><b>Handshake.</b> The proxy sends {@code VEDETTE PROXY <proxy name> <shard name> <epoch>}
 * after {@code AUTH} and {@code HELLO}. The shard copy replies {@code +OK} if it is the master of
 * that shard in that epoch, and otherwise {@link #STALE_PROXY}{@code <reason>}. The handshake may
 * be repeated on the same connection, and must be when the master is reappointed; blocked commands
 * stay blocked. Any other error means that the copy has discarded its state for the connection.
 *
 * <p><b>Ordering.</b> After the copy has rejected a command that it cannot execute now ({@code
 * -READONLY}, {@code -LOADING}, {@code -MASTERDOWN}, {@code -STALEPROXY}), it replies {@code
 * -STALEPROXY} to every later command on the connection until it accepts another handshake. The
 * proxy then resends the rejected commands in order, so pipelined commands never execute out of
 * order. A copy that stops being master may also close the connection.
 *
 * <p><b>Keepalive.</b> The proxy sends an empty line, which has no reply, on a connection that has
 * sent nothing for a second. From feature level 2, a master expires a connection after 5 s of
 * silence. It closes one that has subscriptions. On any other, it ends the blocked commands with
 * {@code -STALEPROXY}. If there are tracking clients, it invalidates their caches, stops tracking
 * and requires a new handshake.
 *
 * <p><b>Replication waits.</b> {@code VEDETTE WAIT <id> <replicas> <timeout ms>} waits for replicas
 * to acknowledge the shard's current replication offset, which covers the earlier writes of all
 * connections. The immediate, in-order reply is {@code +OK} or an error. When enough replicas have
 * acknowledged or the timeout expires, the copy sends the push frame {@code >3 $4 wait :<id>
 * :<count>} between two replies, even on RESP2 connections. A timeout of 0 waits forever.
 *
 * <p>{@code VEDETTE WAITAOF <id> <local> <replicas> <timeout ms>} waits in the same way until the
 * master and that many replicas have fsynced the offset. Its push frame carries {@code *2 :<local>
 * :<replicas>} instead of the count, or an error.
 *
 * <p><b>Blocking commands.</b> {@code VEDETTE BLOCK <id>} (reply {@code +OK}) immediately precedes
 * a command that may block on keys. If the command blocks, the copy replies {@link WaitingStatus}
 * at once and continues with the connection's next commands. The final reply arrives in the push
 * frame {@code >3 $4 wait :<id> <reply>}. If that reply is {@code -STALEPROXY}, the keys have moved
 * to another shard, and the proxy resumes the wait there.
 *
 * <p>{@code VEDETTE UNBLOCK <id>} (reply {@code +OK}) cancels the wait of a client that has
 * disconnected. With {@code TIMEOUT} or {@code ERROR} after the id, the client is still connected:
 * if its command is still blocked, it ends as with {@code CLIENT UNBLOCK}, and its push frame is
 * sent.
 *
 * <p>{@code VEDETTE AWAIT <id> <LIST|ZSET> <key>...} serves a client that blocks on several shards.
 * It pops nothing. The reply is {@code :<n>} once the {@code n}th key, counted from 1, has an
 * element for that client: either immediately, or after {@link #WAITING} in the push frame {@code
 * >3 $4 wait :<id> :<n>}. An immediate reply may also identify a key of the wrong type. The proxy
 * then pops the element with a non-blocking command, or leaves it, and in both cases sends {@code
 * VEDETTE UNBLOCK <id> TIMEOUT}. Until then, the element is not offered to any other blocked
 * client. The copy never replies {@code :0}, which the proxy uses for a lost connection.
 *
 * <p><b>Client-side caching.</b> {@code VEDETTE AS <client> <reads> <noloop>} (reply {@code +OK})
 * immediately precedes a command or transaction of a client that has enabled {@code CLIENT
 * TRACKING}; {@code client} is its id on the proxy. If {@code reads} is 1, the keys that the
 * command reads are tracked. If {@code noloop} is 1, the client is not notified of its own changes.
 * Invalidations arrive in the push frame {@code >3 $7 changed :<client> *<n> <keys>}, after the
 * replies that they affect. A frame without keys invalidates the whole cache.
 *
 * <p>{@code VEDETTE TRACK <client> <noloop> <again> <prefix>...} tracks all keys with these
 * prefixes. If {@code again} is 1, the client's whole cache is invalidated first, because it may
 * have missed changes. {@code VEDETTE UNTRACK <client>} stops tracking.
 *
 * <p><b>ACL.</b> {@code VEDETTE FOR <user> <rights> <command> <argument>...} wraps a command whose
 * permissions must be checked on the shard, because it accesses keys that it does not name: a
 * script, or {@code SORT} with patterns. {@code rights} holds the {@code ACL SETUSER} rules for
 * commands, keys and channels. The reply is that of the wrapped command. Unrestricted users do not
 * need the wrapper. A copy that does not know this subcommand executes nothing.
 *
 * <p><b>Pub/Sub.</b> {@code VEDETTE HEARERS <SUBSCRIBE|PSUBSCRIBE|SSUBSCRIBE> <clients> <name>}
 * (reply {@code +OK}) reports how many of the proxy's clients share a subscription of this
 * connection, so that {@code PUBLISH} and {@code PUBSUB NUMSUB} count them. Without it, the
 * connection counts as one subscriber.
 *
 * <p><b>Write confirmation.</b> {@code VEDETTE CONFIRM} returns the value of {@code
 * confirm-writes-users}. Later changes arrive in the push frame {@code >2 $7 confirm <policies>}.
 * After {@code CLIENT CONFIRM <policy>}, that policy applies to all clients of the connection.
 *
 * <p>After {@code VEDETTE NOWAIT} (reply {@code +OK}), the proxy sends only reads on the
 * connection. The master replaces each reply that it would have to hold with {@link #BEHIND}.
 *
 * <p><b>Reads from replicas.</b> {@code VEDETTE READFROM} returns the master's read settings. Later
 * changes arrive in the push frame {@code >2 $8 readfrom <settings>}. {@code VEDETTE POSITION}
 * returns {@code *2 :<epoch> :<offset>}, or null if the master may not acknowledge writes.
 *
 * <p>On a connection to a replica, {@code VEDETTE READER <shard name> <epoch>} replaces the
 * handshake. Every command is rejected with {@code -STALEPROXY} unless the replica's role and data
 * belong to that epoch. After {@code VEDETTE AFTER <offset>}, reads are rejected with {@link
 * #BEHIND} until the replica reaches the offset or the command is sent with a lower one. So is a
 * read of a locked key, or of expired data that the master has not deleted. Both commands return
 * the replica's offset.
 *
 * <p><b>Scripts.</b> {@code VEDETTE SCRIPT <source>} adds a script to the shard's cache, as {@code
 * EVAL} would.
 *
 * <p><b>Long scripts.</b> When a script of the connection exceeds {@code busy-reply-threshold}, the
 * copy sends the push frame {@code >3 $4 busy :<n> <error>}. The script's reply is preceded by
 * {@code n} replies that the proxy has not received yet. Every command behind the script will get
 * {@code -STALEPROXY}, so the proxy can return the error to its other clients at once. On other
 * connections, the handshake, {@code SELECT} and subscriptions succeed during a script.
 *
 * <p><b>Cross-shard transactions.</b> {@code VEDETTE TRANSACT <id> <chunk>...} makes the master the
 * coordinator of the {@link TransactionRequest} in the concatenated chunks. The reply is an error,
 * or {@link #WAITING} followed later by the push frame {@code >3 $4 wait :<id> <result>}. The
 * result is an error or {@code *3 :<used undeclared keys> *<n> <shards> <reply>}. A connection that
 * watches keys for the transaction first sends {@code VEDETTE WATCHED <token>}.
 *
 * <p>After {@code VEDETTE LOCKS}, a command whose keys are locked is rejected with {@link #LOCKED},
 * which affects the connection like the other rejections. The proxy then sends {@code VEDETTE
 * RESERVE <id> <timeout ms> <key>...}, which is answered like {@code VEDETTE WAIT} when the keys
 * are free. The proxy resends the command, followed by {@code VEDETTE RELEASE <id>}.
 *
 * <p><b>Forwarded messages.</b> After {@code VEDETTE PAUSE-FORWARDING <id> <timeout ms>}, the
 * master keeps the messages of all later transactions and scripts in its outbox. The pause ends
 * with {@code VEDETTE RESUME-FORWARDING <id>}, the timeout or the connection.
 *
 * <p><b>Exactly-once writes.</b> The push frame {@code >2 $12 exactly-once :<0|1>} reports the
 * {@code exactly-once} setting: before the reply to {@code VEDETTE CONFIRM} if it is on, and when
 * it changes. Before the first write on a socket, the proxy sends {@code VEDETTE RESUME <sequence
 * id> <generation> <previous generation>}. The master fences the earlier sockets of that sequence
 * and replies, after confirmation like a write, with an array of bulk strings: the first generation
 * of which its record is complete, the highest evicted number, and pairs of number and reply. It
 * ignores further arguments. After {@code VEDETTE RESUME}, the push frame {@code >1 $11
 * unconfirmed} precedes each error that replaces an unconfirmed reply.
 *
 * <p>{@code VEDETTE NUMBER <acknowledged> <first> <mask>} (reply {@code +OK}) precedes a batch. The
 * mask has one digit per command; those with {@code 1} get consecutive numbers from {@code first}.
 * The master records their replies, and drops those that the proxy had received when it got the
 * reply to number {@code acknowledged}. A colon and one hint per digit may follow the digits:
 * {@code r} if the command needs no record when it changes nothing, otherwise {@code -}.
 *
 * <p><b>Multiplexing.</b> A proxy or replica may send {@code VEDETTE TRUNK} on a new connection,
 * preceded by nothing but {@code AUTH}. After the reply {@code +TRUNK <loop> <port>}, the
 * connection carries frames instead of RESP, for any number of streams to the copies on that event
 * loop. After any other reply, it remains a RESP connection.
 */
public final class ProxyCommands {
  public static final String VEDETTE = "VEDETTE";

  /** Subcommand of the handshake. */
  public static final String PROXY = "PROXY";

  /** Subcommand that starts multiplexing on a connection. */
  public static final String TRUNK = "TRUNK";

  /** Subcommand that waits for replicas without blocking the connection. */
  public static final String WAIT = "WAIT";

  /** Subcommand that waits for fsyncs without blocking the connection. */
  public static final String WAITAOF = "WAITAOF";

  /** Subcommand that lets the next command wait for keys without blocking the connection. */
  public static final String BLOCK = "BLOCK";

  /** Subcommand that waits for keys without popping an element. */
  public static final String AWAIT = "AWAIT";

  /** Subcommand that cancels a {@link #BLOCK} or {@link #AWAIT}. */
  public static final String UNBLOCK = "UNBLOCK";

  /** Subcommand that identifies the tracking client that sent the next command. */
  public static final String AS = "AS";

  /** Flag of {@link #AS}: the client's own writes do not invalidate its cache. */
  public static final int AS_NO_LOOP = 1;

  /** Flag of {@link #AS}: the command does not update the LRU or LFU data of its keys. */
  public static final int AS_NO_TOUCH = 2;

  /** Flag of {@link #AS}: the client does not use tracking. */
  public static final int AS_UNTRACKED = 4;

  /** Subcommand that wraps a command with its user's ACL permissions. */
  public static final String FOR = "FOR";

  /** Subcommand that starts tracking key prefixes for a client. */
  public static final String TRACK = "TRACK";

  /** Subcommand that stops tracking for a client. */
  public static final String UNTRACK = "UNTRACK";

  /** First element of the push frame that carries cache invalidations. */
  public static final String CHANGED_PUSH = "changed";

  /** Subcommand that reports how many clients share a subscription. */
  public static final String HEARERS = "HEARERS";

  /** Subcommand that caches a script that EVAL has run on another shard. */
  public static final String SCRIPT = "SCRIPT";

  /**
   * {@code VEDETTE CALLER description} names the client of a busy script. From feature level 4, the
   * proxy sends it on a connection of its own after {@link #BUSY_PUSH}.
   */
  public static final String CALLER = "CALLER";

  /**
   * Subcommand that asks a master for its proven functions. After a change has revoked a proof, the
   * master rejects the connection's calls of functions that need more than their declared keys with
   * {@link #STALE_PROXY}, until the next handshake.
   */
  public static final String FUNCTIONS = "FUNCTIONS";

  /** First element of the push frame that reports a change of the proven functions. */
  public static final String FUNCTIONS_PUSH = "functions";

  /** Subcommand that asks a master which commands to report with {@link #SLOW}. */
  public static final String SLOW_LOG = "SLOWLOG";

  /** First element of the push frame that reports a change of the reply to {@link #SLOW_LOG}. */
  public static final String SLOW_LOG_PUSH = "slowlog";

  /** Subcommand that reports a command that was slow for a proxy's client. */
  public static final String SLOW = "SLOW";

  /** Subcommand that requests the per-user write confirmation policies. */
  public static final String CONFIRM = "CONFIRM";

  /** First element of the push frame that reports a change of these policies. */
  public static final String CONFIRM_PUSH = "confirm";

  /** Subcommand that asks a master for the settings of reads from replicas. */
  public static final String READ_FROM = "READFROM";

  /** Subcommand that asks a master for the output buffer limits of clients. */
  public static final String LIMITS = "LIMITS";

  /** First element of the push frame that reports a change of these limits. */
  public static final String LIMITS_PUSH = "limits";

  /** Subcommand that asks a master for the Redis version to report to clients. */
  public static final String VERSION = "VERSION";

  /** First element of the push frame that reports a change of this version. */
  public static final String VERSION_PUSH = "version";

  /** Subcommand that subscribes a connection to {@link #HANDOVER_PUSH}. */
  public static final String HANDOVER = "HANDOVER";

  /**
   * First element of the push frame with which a fenced master reports its epoch. It accepts no
   * further write in that epoch.
   */
  public static final String HANDOVER_PUSH = "handover";

  /**
   * Subcommand that surrounds a proxy's first subscriptions on a connection. {@code BEGIN <epoch>
   * <event loop id>} subscribes to {@link #EPOCH_PUSH}, and requests a replay if the master was
   * promoted after that epoch. {@code END <epoch> <sender epoch>} repeats the last marker of the
   * previous master, or has the first known epoch of the shard and 0. The master then sends the
   * messages since its promotion. It returns 1 if they are all of the shard's messages since that
   * marker, and otherwise 0.
   */
  public static final String REPLAY = "REPLAY";

  /** How long a new master keeps its messages for {@link #REPLAY}. */
  public static final long REPLAY_TIMEOUT_MS = 5_000;

  /**
   * First element of the push frame {@code >4 $5 epoch :<epoch> :<sender epoch> <source shard>},
   * after which the master sends no Pub/Sub message of an earlier epoch. A master that is fenced
   * has a lower sender epoch, and that of a removed shard is 0. The source is empty unless the
   * master has received slots from that shard.
   */
  public static final String EPOCH_PUSH = "epoch";

  /**
   * First element of the push frame that reports a change of the settings of {@link #READ_FROM}.
   */
  public static final String READ_FROM_PUSH = "readfrom";

  /** Subcommand that asks a master for its epoch and replication offset. */
  public static final String POSITION = "POSITION";

  /** Subcommand of the handshake with a replica. */
  public static final String READER = "READER";

  /** Subcommand that sets the offset that a replica must have reached for the next read. */
  public static final String AFTER = "AFTER";

  /** Subcommand after which a master rejects a read instead of holding its reply. */
  public static final String NO_WAIT = "NOWAIT";

  /** Error prefix of a read that a copy cannot serve yet. Later commands are not affected. */
  public static final String BEHIND = "REPLICABEHIND";

  /** Subcommand that has a master coordinate a {@link TransactionRequest}. */
  public static final String TRANSACT = "TRANSACT";

  /** Subcommand that lets a transaction check the keys that this connection watches. */
  public static final String WATCHED = "WATCHED";

  /** Subcommand that carries messages from one shard's master to another's. */
  public static final String PEER = "PEER";

  /** Subcommand by which a proxy announces that it understands {@link #LOCKED}. */
  public static final String LOCKS = "LOCKS";

  /** Subcommand that waits until keys are unlocked and keeps transactions from locking them. */
  public static final String RESERVE = "RESERVE";

  /** Subcommand that starts a generation of a write sequence and returns its recorded replies. */
  public static final String RESUME = "RESUME";

  /** Subcommand that numbers the commands of a batch. */
  public static final String NUMBER = "NUMBER";

  /** First element of the push frame that reports the {@code exactly-once} setting. */
  public static final String ONCE_PUSH = "exactly-once";

  /** Subcommand that ends a reservation. */
  public static final String RELEASE = "RELEASE";

  /** Subcommand that keeps later Pub/Sub messages in the master's outbox. */
  public static final String PAUSE_FORWARDING = "PAUSE-FORWARDING";

  /** Subcommand that ends a {@link #PAUSE_FORWARDING}. */
  public static final String RESUME_FORWARDING = "RESUME-FORWARDING";

  /**
   * Error prefix of a command whose keys are locked. The {@linkplain UndeclaredKeysError keys}
   * follow, unless the command needs the whole shard.
   */
  public static final String LOCKED = "VEDETTELOCKED";

  /** Error prefix of a request that must be retried from the start. */
  public static final String AGAIN = "TRYAGAIN";

  /** The error of a DBSIZE that the proxy repeats until the shard has counted migrating keys. */
  public static final String COUNTING = AGAIN + " The keys of migrating slots are being counted";

  /**
   * Error prefix of a script, or a transaction with scripts, that needs {@linkplain
   * UndeclaredKeysError keys of other shards}. The request was not executed, and the connection's
   * later commands are not executed until the next accepted handshake.
   */
  public static final String ELSEWHERE = "ELSEWHERE";

  /** The error that a client receives if a script accesses an unavailable key of another shard. */
  public static final String FOREIGN_KEY =
      "Script attempted to access a non local key in a cluster node";

  /** Status of a command that waits for keys. */
  public static final String WAITING = "WAITING";

  /** First element of the push frame that ends a wait. */
  public static final String WAIT_PUSH = "wait";

  /** First element of the push frame that reports a long script on the connection. */
  public static final String BUSY_PUSH = "busy";

  /** Error prefix of a copy that is not, or no longer, master at the proxy's epoch. */
  public static final String STALE_PROXY = "STALEPROXY";

  /**
   * {@code VEDETTE SAVE lastsave} requests a background save of the current data, and returns its
   * number. Until it has succeeded, the master reports the given time to proxies as its last save.
   */
  public static final String SAVE = "SAVE";

  /**
   * {@code VEDETTE SAVED number} returns 1 if that save has succeeded, 0 if it is pending, or its
   * error.
   */
  public static final String SAVED = "SAVED";

  /**
   * {@code VEDETTE UNSET directive} returns a node to its configured value, and replies with the
   * canonical name, a space and that value.
   */
  public static final String UNSET = "UNSET";

  private ProxyCommands() {}

  /**
   * Returns the client name of a connection that only subscribes. While a {@link #REPLAY} is
   * pending, its handshake may name any epoch since the master's promotion.
   */
  public static String subscriptionClientName(String proxyName) {
    return "proxy:" + proxyName + ":subscriptions";
  }
}
