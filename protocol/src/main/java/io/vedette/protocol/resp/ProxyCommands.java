package io.vedette.protocol.resp;

/**
 * Defines the internal {@code VEDETTE} subcommands that a shard copy accepts, and the push frames
 * and errors with which it answers. Each constant describes its subcommand. Unless it says
 * otherwise, a proxy sends the subcommand to a master, on an upstream connection that the proxy's
 * clients share, after the handshake {@link #PROXY}. The copy sends push frames between two
 * replies, even on RESP2 connections.
 *
 * <p><b>Feature levels.</b> A subcommand is in use at every feature level, unless its description
 * names one.
 *
 * <p><b>Ordering.</b> After the copy has rejected a command that it cannot execute now ({@code
 * -READONLY}, {@code -LOADING}, {@code -MASTERDOWN}, {@link #LOCKED} or {@link #ELSEWHERE}), it
 * replies {@link #STALE_PROXY} to every later command on the connection until it accepts another
 * handshake. It does the same after it has been reappointed as master. The proxy then resends the
 * rejected commands in order, so pipelined commands never execute out of order. A copy that stops
 * being master may also close the connection.
 *
 * <p><b>Keepalive.</b> The proxy sends an empty line, which has no reply, on a connection that has
 * sent nothing for a second. A master expires a connection after 5 s of silence. It closes one that
 * has subscriptions. On any other, it ends the blocked commands with {@code -STALEPROXY}. If there
 * are tracking clients, it invalidates their caches, stops tracking and requires a new handshake.
 *
 * <p><b>Defined elsewhere.</b> Five subcommands have no constant here. {@code DATABASE} is
 * described in {@code DatabaseCheck}, {@code CONFIG} in {@code DatabaseConfigCommand}, {@code CUT}
 * in {@code CutSubsystem}, {@code SITE} in {@code SiteSubsystem}, and {@code DRILL} in {@code
 * DrillCommand}. {@link ForwardingPush} and {@code NumberedCommands.UNCONFIRMED_PUSH} define
 * further push frames.
 */
public final class ProxyCommands {
  public static final String VEDETTE = "VEDETTE";

  /**
   * {@code VEDETTE PROXY <proxy name> <shard name> <epoch>} is the handshake with a master, and
   * follows {@code AUTH} and {@code HELLO}. The copy replies {@code +OK} if it is the master of
   * that shard in that epoch and is not handing over, and otherwise {@link #STALE_PROXY} with a
   * reason. Any other error means that the copy has discarded its state for the connection.
   *
   * <p>The proxy repeats the handshake on the same connection after a rejection, and when the
   * master is reappointed. Blocked commands stay blocked, and the write sequence of {@link #RESUME}
   * continues. However, each handshake cancels the effects of {@link #LOCKS}, {@link #NO_WAIT} and
   * the subcommands that subscribe to push frames, such as {@link #CONFIRM}.
   */
  public static final String PROXY = "PROXY";

  /**
   * {@code VEDETTE WAIT <id> <replicas> <timeout ms>} waits until that many replicas have
   * acknowledged the shard's current replication offset, which covers the earlier writes of all
   * connections. It does not block the connection: the reply is {@code +OK} or an error. After
   * {@code +OK}, a {@link #WAIT_PUSH} carries {@code :<count>} when enough replicas have
   * acknowledged or the timeout expires. A timeout of 0 means no limit. A master that is demoted
   * meanwhile closes the connection.
   */
  public static final String WAIT = "WAIT";

  /**
   * {@code VEDETTE WAITAOF <id> <local> <replicas> <timeout ms>} is like {@link #WAIT}, but waits
   * until that many replicas have fsynced the offset. If {@code local} is 1 instead of 0, it also
   * waits for the master's fsync. The {@link #WAIT_PUSH} carries {@code *2 :<local> :<replicas>},
   * or an error if the master's AOF is turned off meanwhile.
   */
  public static final String WAITAOF = "WAITAOF";

  /**
   * {@code VEDETTE BLOCK <id>} (reply {@code +OK}) immediately precedes a command that may block on
   * keys. If that command blocks, the master replies with a {@link WaitingStatus} at once and
   * continues with the connection's next commands. A {@link #WAIT_PUSH} carries the final reply. If
   * that is {@link #STALE_PROXY}, the proxy sends the command again, to the shard that now has the
   * keys.
   */
  public static final String BLOCK = "BLOCK";

  /**
   * {@code VEDETTE AWAIT <id> <LIST|ZSET> <key>...} waits for an element without popping it, for a
   * client that blocks on several shards. The result is {@code :<n>} once the {@code n}th key,
   * counted from 1, has an element for that client. It is either the reply, or follows the reply
   * {@link #WAITING} in a {@link #WAIT_PUSH}. An immediate reply may also identify a key of the
   * wrong type. The master never sends {@code :0}, which the proxy uses for a lost connection.
   *
   * <p>The proxy then pops the element with a non-blocking command, or leaves it, and in both cases
   * sends {@link #UNBLOCK} with {@code TIMEOUT}. Until then, the master offers the element to no
   * other blocked client. If the proxy takes more than 500 ms, the connection loses all its offers,
   * and gets no new ones before its next {@link #UNBLOCK}.
   */
  public static final String AWAIT = "AWAIT";

  /**
   * {@code VEDETTE UNBLOCK <id> [TIMEOUT|ERROR]} (reply {@code +OK}) ends a wait, and the offer of
   * an {@link #AWAIT}. Without the last argument, it cancels a {@link #BLOCK}, {@link #AWAIT},
   * {@link #WAIT} or {@link #WAITAOF} whose client has disconnected, and no push frame follows.
   * With that argument, a command that is still blocked on keys ends as with {@code CLIENT
   * UNBLOCK}, and its {@link #WAIT_PUSH} is sent.
   */
  public static final String UNBLOCK = "UNBLOCK";

  /**
   * {@code VEDETTE AS <client> <reads> <flags>} (reply {@code +OK}) immediately precedes a command
   * or transaction of a client that uses {@code CLIENT TRACKING} or {@code CLIENT NO-TOUCH}. {@code
   * client} is the client's ID on the proxy. If {@code reads} is 1 instead of 0, the master tracks
   * the keys that the command reads, and sends a {@link #CHANGED_PUSH} when they change. {@code
   * flags} is a bit mask of {@link #AS_NO_LOOP}, {@link #AS_NO_TOUCH} and {@link #AS_UNTRACKED}.
   * For a client that has sent {@link #TRACK} on this connection, the master ignores {@code reads}
   * and {@link #AS_NO_LOOP}.
   */
  public static final String AS = "AS";

  /** Flag of {@link #AS}: the client's own writes do not invalidate its cache. */
  public static final int AS_NO_LOOP = 1;

  /** Flag of {@link #AS}: the command does not update the LRU or LFU data of its keys. */
  public static final int AS_NO_TOUCH = 2;

  /**
   * Flag of {@link #AS}: the client does not use tracking, so the master ignores {@code client} and
   * {@code reads}.
   */
  public static final int AS_UNTRACKED = 4;

  /**
   * {@code VEDETTE FOR <user> <rights> <command> <argument>...} wraps a command whose permissions
   * the shard must check, because it accesses keys that it does not name: a script, or {@code SORT}
   * with patterns. {@code rights} is one argument with the user's {@code ACL SETUSER} rules. The
   * reply is that of the wrapped command. The connection's own user must have all permissions. The
   * proxy omits the wrapper for an unrestricted user, unless the client is on the read-only port.
   */
  public static final String FOR = "FOR";

  /**
   * {@code VEDETTE TRACK <client> <noloop> <again> <prefix>...} (reply {@code +OK}) tracks all keys
   * with these prefixes for a client in {@code BCAST} mode, and replaces its earlier tracking on
   * the connection. {@code client} is the client's ID on the proxy, and the next two arguments are
   * 0 or 1. With {@code noloop}, the client is not notified of its own changes. With {@code again},
   * a {@link #CHANGED_PUSH} invalidates the client's whole cache, because it may have missed
   * changes.
   */
  public static final String TRACK = "TRACK";

  /**
   * {@code VEDETTE UNTRACK <client>} (reply {@code +OK}) stops the tracking that {@link #AS} or
   * {@link #TRACK} has started for a client on this connection.
   */
  public static final String UNTRACK = "UNTRACK";

  /**
   * Names the push frame {@code >3 $7 changed :<client> *<n> <keys>}, which invalidates keys in a
   * client's cache. It follows the replies that it affects. A frame without keys invalidates the
   * whole cache.
   */
  public static final String CHANGED_PUSH = "changed";

  /**
   * {@code VEDETTE HEARERS <SUBSCRIBE|PSUBSCRIBE|SSUBSCRIBE> <clients> <name>} (reply {@code +OK})
   * reports how many of the proxy's clients, at least 1, share this connection's subscription to a
   * channel or pattern. {@code PUBLISH} and {@code PUBSUB NUMSUB} then count them. Without it, the
   * connection counts as one subscriber.
   */
  public static final String HEARERS = "HEARERS";

  /**
   * {@code VEDETTE SCRIPT <source>} (reply {@code +OK}) adds a script to the shard's cache, as
   * {@code EVAL} would. The proxy sends it to the shards that do not run a client's {@code EVAL},
   * so that a later {@code EVALSHA} finds the script on any shard.
   */
  public static final String SCRIPT = "SCRIPT";

  /**
   * {@code VEDETTE CALLER <description>} (reply {@code +OK}) names the client of a busy script, for
   * the master's log and events. The proxy sends it after a {@link #BUSY_PUSH}, on a separate
   * connection without a handshake. The master ignores it unless a proxy's script is running.
   */
  public static final String CALLER = "CALLER";

  /**
   * {@code VEDETTE FUNCTIONS} returns the master's proven functions in the text form of {@code
   * FunctionReport}, and subscribes to {@link #FUNCTIONS_PUSH}. After a change has revoked a proof,
   * the master rejects the connection's calls of functions that need more than their declared keys
   * with {@link #STALE_PROXY}, until the next handshake.
   */
  public static final String FUNCTIONS = "FUNCTIONS";

  /**
   * Names the push frame {@code >2 $9 functions <report>}, which carries a new reply to {@link
   * #FUNCTIONS}.
   */
  public static final String FUNCTIONS_PUSH = "functions";

  /**
   * {@code VEDETTE SLOWLOG}: a proxy asks a master which commands to report with {@link #SLOW}, and
   * subscribes to {@link #SLOW_LOG_PUSH}. The reply is {@code "<threshold in microseconds> <max
   * arguments> <max argument bytes>"}.
   */
  public static final String SLOW_LOG = "SLOWLOG";

  /** First element of the push frame that reports a change of the reply to {@link #SLOW_LOG}. */
  public static final String SLOW_LOG_PUSH = "slowlog";

  /**
   * {@code VEDETTE SLOW <age ms> <took us> <lock us> <memory us> <default cause> <client address>
   * <client name> (<count> <argument>...)...}: a proxy reports a command or transaction that was
   * slow for its client, or announces the client of a flush. The reply is {@code +OK}.
   */
  public static final String SLOW = "SLOW";

  /**
   * {@code VEDETTE CONFIRM} returns the value of {@code confirm-writes-users} as a bulk string, and
   * subscribes to {@link #CONFIRM_PUSH} and {@link #ONCE_PUSH}. The proxy serves these users on
   * separate connections. There it sends {@code CLIENT CONFIRM <policy>}, which applies to all
   * clients of the connection.
   */
  public static final String CONFIRM = "CONFIRM";

  /**
   * Names the push frame {@code >2 $7 confirm <policies>}, which carries a new reply to {@link
   * #CONFIRM}.
   */
  public static final String CONFIRM_PUSH = "confirm";

  /**
   * {@code VEDETTE READFROM} returns the settings for reads from replicas in the text form of
   * {@code ReadSettings}, and subscribes to {@link #READ_FROM_PUSH}.
   */
  public static final String READ_FROM = "READFROM";

  /**
   * {@code VEDETTE LIMITS} returns {@code client-output-buffer-limit}, which the proxy applies to
   * its own clients, and subscribes to {@link #LIMITS_PUSH}. The reply is a bulk string of six
   * numbers: the hard bytes, soft bytes and soft milliseconds of the class {@code normal}, and then
   * those of {@code pubsub}.
   */
  public static final String LIMITS = "LIMITS";

  /**
   * Names the push frame {@code >2 $6 limits <limits>}, which carries a new reply to {@link
   * #LIMITS}.
   */
  public static final String LIMITS_PUSH = "limits";

  /**
   * {@code VEDETTE VERSION} returns the Redis version to report to clients as a bulk string, such
   * as {@code 8.6.2}, and subscribes to {@link #VERSION_PUSH}.
   */
  public static final String VERSION = "VERSION";

  /**
   * Names the push frame {@code >2 $7 version <version>}, which carries a new reply to {@link
   * #VERSION}.
   */
  public static final String VERSION_PUSH = "version";

  /**
   * {@code VEDETTE HANDOVER} (reply {@code +OK}) subscribes to {@link #HANDOVER_PUSH}. It also
   * makes a plain {@code WAIT} on this connection cover all earlier writes of the shard, including
   * those of the previous master.
   */
  public static final String HANDOVER = "HANDOVER";

  /**
   * Names the push frame {@code >2 $8 handover :<epoch>}, with which a master reports that it is
   * fenced for a handover. It accepts no further write in that epoch.
   */
  public static final String HANDOVER_PUSH = "handover";

  /**
   * {@code VEDETTE REPLAY} surrounds a proxy's first subscriptions on a connection, so that its
   * subscribers miss no message when the master changes.
   *
   * <p>{@code VEDETTE REPLAY BEGIN <epoch> <event loop id>} (reply {@code +OK}) subscribes to
   * {@link #EPOCH_PUSH}, and requests a replay if the master was promoted after that epoch. A proxy
   * that needs no replay sends {@link Long#MAX_VALUE} as the epoch, and omits {@code END}.
   *
   * <p>{@code VEDETTE REPLAY END <epoch> <sender epoch>} repeats the last marker of the previous
   * master, or has the first known epoch of the shard and 0. If the master has accepted the request
   * for a replay, it then sends the messages since its promotion, followed by a marker. The reply
   * is {@code :1} if they are all of the shard's messages since the repeated marker, and otherwise
   * {@code :0}.
   */
  public static final String REPLAY = "REPLAY";

  /** How long a new master keeps its messages for {@link #REPLAY}. */
  public static final long REPLAY_TIMEOUT_MS = 5_000;

  /**
   * Names the push frame {@code >4 $5 epoch :<epoch> :<sender epoch> <source shard>}, a
   * <i>marker</i> after which the master sends no Pub/Sub message of an earlier epoch. A master
   * that is fenced has a lower sender epoch, and that of a removed shard is 0. The source is empty
   * unless the master has received slots from that shard.
   */
  public static final String EPOCH_PUSH = "epoch";

  /**
   * Names the push frame {@code >2 $8 readfrom <settings>}, which carries a new reply to {@link
   * #READ_FROM}.
   */
  public static final String READ_FROM_PUSH = "readfrom";

  /**
   * {@code VEDETTE POSITION} returns the master's position in the replication stream as {@code *2
   * :<epoch> :<offset>}, which the proxy needs for {@link #AFTER}. The reply is a null array if the
   * copy may not acknowledge writes, because another master may have later ones.
   */
  public static final String POSITION = "POSITION";

  /**
   * {@code VEDETTE READER <shard name> <epoch>} replaces {@link #PROXY} on a proxy's connection to
   * a replica, and returns the replica's offset. This command and every later one get {@link
   * #STALE_PROXY} unless the replica's role and data belong to that epoch.
   */
  public static final String READER = "READER";

  /**
   * {@code VEDETTE AFTER <offset>} sets the offset that the connection's later reads require, and
   * returns the replica's current offset. A proxy sends it to a replica, after {@link #READER}. The
   * replica rejects reads with {@link #BEHIND} until it reaches that offset, or the proxy sets a
   * lower one. At any offset, it rejects in the same way a read of a locked key, or of expired data
   * that the master has not deleted.
   */
  public static final String AFTER = "AFTER";

  /**
   * {@code VEDETTE NOWAIT} (reply {@code +OK}) makes the master replace each reply that it would
   * have to hold with {@link #BEHIND}. The proxy sends only reads on such a connection, so that
   * they bypass a connection whose writes await confirmation.
   */
  public static final String NO_WAIT = "NOWAIT";

  /**
   * {@code VEDETTE AGE <buckets>} returns a lower bound for the microseconds since the last change
   * to any key in these {@code KeyBuckets}, which take two bytes each, in big-endian order. An
   * empty list stands for all keys. The first request only starts the tracking, and returns -1. A
   * proxy sends it behind the reads that it validates, from feature level 6.
   */
  public static final String AGE = "AGE";

  /** Error prefix of a read that a copy cannot serve yet. Later commands are not affected. */
  public static final String BEHIND = "REPLICABEHIND";

  /**
   * {@code VEDETTE TRANSACT <id> <chunk>...} makes the master the coordinator of the {@link
   * TransactionRequest} in the concatenated chunks. The connection's user must have all
   * permissions. The reply is an error, or {@link #WAITING} followed later by a {@link #WAIT_PUSH}.
   * That frame carries an error or {@code *3 :<undeclared keys> *<n> <shards> <reply>}: the ordinal
   * of an {@code UndeclaredKeys} value, the names of the shards that the transaction has written
   * to, and the client's reply.
   */
  public static final String TRANSACT = "TRANSACT";

  /**
   * {@code VEDETTE WATCHED <token>} (reply {@code +OK}) lets a transaction check the keys that this
   * connection watches. The proxy sends it on each of the client's watching connections, and then
   * names the token in {@link #TRANSACT}. A connection has one token at a time.
   */
  public static final String WATCHED = "WATCHED";

  /**
   * {@code VEDETTE PEER} carries the messages of cross-shard transactions, and forwarded Pub/Sub
   * messages, from the master of the shard {@code from} to another master. It needs a user with all
   * permissions, but no {@link #PROXY}.
   *
   * <p>{@code VEDETTE PEER <from> HELLO <to>} opens the connection, and is repeated as a heartbeat.
   * The reply is {@code +OK 2}, or an error unless the copy is the master of the shard {@code to}
   * and knows the sender's shard.
   *
   * <p>{@code VEDETTE PEER <from> <MORE|LAST> <chunk>} carries a part of a batch of encoded {@code
   * PeerMessage}s, and {@code LAST} completes the batch. It has no reply unless it fails.
   */
  public static final String PEER = "PEER";

  /**
   * {@code VEDETTE LOCKS} (reply {@code +OK}) makes the master reject a command whose keys are
   * locked with {@link #LOCKED}, instead of delaying the whole connection. The proxy then sends
   * {@link #RESERVE}. A connection that watches keys serves only one client, so its commands still
   * wait.
   */
  public static final String LOCKS = "LOCKS";

  /**
   * {@code VEDETTE RESERVE <id> <timeout ms> [<key>...]} (reply {@code +OK}) waits until the keys
   * are unlocked, or the whole shard if no key is given. A {@link #WAIT_PUSH} then carries {@code
   * :1}, and no transaction can lock the keys until {@link #RELEASE}. The frame carries {@code :0}
   * if the timeout expires or the master is demoted first. The timeout counts from the request, and
   * also ends a reservation that has been granted.
   */
  public static final String RESERVE = "RESERVE";

  /**
   * {@code VEDETTE RESUME <sequence id> <generation> <previous generation>} starts a generation of
   * a sequence of exactly-once writes. The proxy sends it before the first write on a socket.
   * {@code generation} must be higher than any that the master knows. {@code previous generation}
   * is the last one that the proxy has resumed successfully, or 0. The master ignores further
   * arguments. The connection's user must have all permissions.
   *
   * <p>The master fences the earlier sockets of that sequence. It replies after confirmation, as
   * for a write, with an array of bulk strings: the first generation of which its record is
   * complete, the highest evicted number, and pairs of number and reply. From then on, the push
   * frame {@code >1 $11 unconfirmed} precedes each error that replaces an unconfirmed reply.
   */
  public static final String RESUME = "RESUME";

  /**
   * {@code VEDETTE NUMBER <acknowledged> <first> <mask>} (reply {@code +OK}) numbers the writes of
   * the batch that follows, on a connection that has sent {@link #RESUME}. The mask has one digit
   * per command, and the commands with {@code 1} get consecutive numbers from {@code first}. The
   * master records their replies, and drops those that the proxy had received when it got the reply
   * to number {@code acknowledged}.
   *
   * <p>A colon and hints may follow the digits, in the same order: {@code r} if the command needs
   * no record when it changes nothing, otherwise {@code -}. The proxy omits the hints after the
   * last {@code r}.
   */
  public static final String NUMBER = "NUMBER";

  /**
   * Names the push frame {@code >2 $12 exactly-once :<0|1>}, which reports whether the connection's
   * writes are to be exactly-once. That depends on {@code exactly-once} and on the connection's
   * confirmation policy. If the value is 1, the frame precedes the reply to {@link #CONFIRM}. The
   * master sends it again whenever the value changes.
   */
  public static final String ONCE_PUSH = "exactly-once";

  /**
   * Names the push frame {@code >2 $12 group-commit :<0|1>}, which reports whether the master
   * collects writes for an fsync. The value is 0 after {@link #CONFIRM}, and a change precedes the
   * next held reply to a write. Release 0.10 ignores the frame.
   */
  public static final String GROUP_COMMIT_PUSH = "group-commit";

  /**
   * {@code VEDETTE RELEASE <id>} (reply {@code +OK}) ends a {@link #RESERVE}. The proxy sends it
   * behind the resent command.
   */
  public static final String RELEASE = "RELEASE";

  /**
   * {@code VEDETTE PAUSE-FORWARDING <id> <timeout ms>} (reply {@code +OK}) makes the master keep
   * the Pub/Sub messages of all later transactions and scripts in its outbox. They then cannot
   * overtake a client's message that another master has yet to forward. The pause ends with {@link
   * #RESUME_FORWARDING}, the timeout or the connection.
   */
  public static final String PAUSE_FORWARDING = "PAUSE-FORWARDING";

  /**
   * {@code VEDETTE RESUME-FORWARDING <id>} (reply {@code +OK}) ends this connection's {@link
   * #PAUSE_FORWARDING} with that ID.
   */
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

  /**
   * Names the push frame {@code >3 $4 wait :<id> <result>}, which ends a {@link #WAIT}, {@link
   * #WAITAOF}, {@link #BLOCK}, {@link #AWAIT}, {@link #TRANSACT} or {@link #RESERVE}. The proxy
   * chooses the ID in its request.
   */
  public static final String WAIT_PUSH = "wait";

  /**
   * Names the push frame {@code >3 $4 busy :<n> <error>}, which the master sends when a script of
   * the connection exceeds {@code busy-reply-threshold}. The script's reply is preceded by {@code
   * n} replies that the proxy has not received yet. Every command behind the script will get {@link
   * #STALE_PROXY}, so the proxy can return the error to its other clients at once. On other
   * connections, the handshake, {@code SELECT} and subscriptions succeed during a script.
   */
  public static final String BUSY_PUSH = "busy";

  /**
   * Error prefix of a command that the copy has not executed and the proxy must resend. The copy
   * does not have the expected role in the proxy's epoch, or the connection needs a new handshake.
   */
  public static final String STALE_PROXY = "STALEPROXY";

  /**
   * {@code VEDETTE SAVE <lastsave>} requests a background save of the current data, and returns its
   * number for {@link #SAVED}. Until that save has succeeded, the master answers the {@code
   * LASTSAVE} of proxies with the given Unix time in seconds.
   */
  public static final String SAVE = "SAVE";

  /**
   * {@code VEDETTE SAVED <number>} returns {@code :1} if that {@link #SAVE} or a later save has
   * succeeded, {@code :0} if it is pending, or the save's error.
   */
  public static final String SAVED = "SAVED";

  /**
   * {@code VEDETTE UNSET <directive>} returns a database-wide setting on one node to its configured
   * value. A proxy or sentinel sends it for {@code CONFIG UNSET}, as a user with all permissions,
   * and needs no handshake. The reply is a bulk string of the canonical name, a space and that
   * value.
   */
  public static final String UNSET = "UNSET";

  /**
   * {@code VEDETTE CHECK <directive> <value>} returns the error that {@code CONFIG SET} would
   * return for a value that this node cannot provide for, or OK. It changes nothing, and is sent
   * like {@link #UNSET}.
   */
  public static final String CHECK = "CHECK";

  /**
   * The error of a master that refuses writes until its handover, but still serves reads (since
   * release 0.10).
   */
  public static final String AWAITS_HANDOVER = "MASTERDOWN This master cannot write to its disk.";

  /**
   * The field with the {@code COUNT} option in a shard's reply to a proxy's {@code HOTKEYS GET}.
   */
  public static final String HOT_KEY_COUNT = "count";

  private ProxyCommands() {}

  /**
   * Returns the client name of a connection that only subscribes. While a {@link #REPLAY} is
   * pending, its handshake may name any epoch since the master's promotion.
   */
  public static String subscriptionClientName(String proxyName) {
    return "proxy:" + proxyName + ":subscriptions";
  }
}
