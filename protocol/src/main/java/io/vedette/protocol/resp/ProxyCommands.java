package io.vedette.protocol.resp;

/**
 * What a proxy says to a shard master beyond the commands of its clients, over one multiplexed RESP
 * connection. Ours, not Redis's; only the two ends of that connection use it.
 *
 * <p>{@code VEDETTE PROXY <proxy name> <shard name> <epoch>} is the connection's handshake, sent
 * after {@code AUTH} and {@code HELLO}. The copy answers {@code +OK} when it is the master of that
 * shard at that epoch, else {@link #STALE_PROXY}{@code <reason>}. May be sent again on the same
 * connection, and must be when the master is appointed anew; what waits there goes on waiting. Any
 * other error means that the copy has forgotten what it knew of the connection.
 *
 * <p><b>Order.</b> Once the copy has refused one command of such a connection because it may not
 * execute it now ({@code -READONLY}, {@code -LOADING}, {@code -MASTERDOWN}, {@code -STALEPROXY}),
 * it answers {@code -STALEPROXY} to every later command of the connection until the next accepted
 * handshake. The proxy sends the refused commands again, in their order, after that handshake; so
 * commands that a client pipelined are never executed out of order. A copy that stops being master
 * may as well close the connection.
 *
 * <p>{@code VEDETTE WAIT <id> <replicas> <timeout ms>} asks how many replicas have acknowledged the
 * shard's replication offset as it is when this command executes (which covers the writes of every
 * connection before it). Answered at once by {@code +OK} in the order of the connection's replies,
 * or by an error; later, when enough replicas acknowledged or the time is over, by the push frame
 * {@code >3 $4 wait :<id> :<count>}, sent between two replies, on RESP2 connections too. A timeout
 * of 0 means for ever.
 *
 * <p>{@code VEDETTE WAITAOF <id> <local> <replicas> <timeout ms>} asks in the same way until the
 * shard and that many replicas have fsynced that offset; its push frame carries {@code *2 :<local>
 * :<replicas>} instead of the count, or an error.
 *
 * <p>{@code VEDETTE BLOCK <id>}, answered {@code +OK}, comes right before a command that may wait
 * for keys. If it waits, it is answered {@link #WAITING} at once and the connection goes on; what
 * it replies in the end comes in the push frame {@code >3 $4 wait :<id> <reply>}. {@code VEDETTE
 * UNBLOCK <id>} ends the waiting of a client that is gone, and is answered {@code +OK}. With {@code
 * TIMEOUT} or {@code ERROR} behind the id the client is still there and waits for keys: if it still
 * does, its command ends as by {@code CLIENT UNBLOCK}, with its push frame. If that carries {@code
 * -STALEPROXY}, the keys have gone to another shard, and the proxy has the command wait on there.
 *
 * <p>{@code VEDETTE AWAIT <id> <LIST|ZSET> <key>...} is for a client that waits at several shards.
 * It takes nothing, and is answered {@code :<n>} once the {@code n}th of these keys, from 1, has an
 * element for that client: at once, or after {@link #WAITING} by the push frame {@code >3 $4 wait
 * :<id> :<n>}. At once it also names a key that holds another type. The proxy then asks for the
 * element by a command that does not wait, or leaves it, and says {@code VEDETTE UNBLOCK <id>
 * TIMEOUT} in both cases; before that, nobody else who waits is told of the same element. {@code
 * :0} is never an answer: to the proxy it means a lost connection.
 *
 * <p>{@code VEDETTE AS <client> <reads> <noloop>}, answered {@code +OK}, comes right before a
 * command or transaction of a client that tracks keys ({@code CLIENT TRACKING}), named by its id at
 * the proxy. With {@code reads} 1 the client hears when a key changes that is read there, with
 * {@code noloop} 1 not of its own changes. It hears by the push frame {@code >3 $7 changed
 * :<client> *<n> <keys>}, which comes behind the replies that it concerns; without keys it is to
 * drop everything. {@code VEDETTE TRACK <client> <noloop> <again> <prefix>...} has a client hear of
 * all keys with these prefixes; with {@code again} 1 it is told to drop everything first, for it
 * may have missed something. {@code VEDETTE UNTRACK <client>} ends that.
 *
 * <p>{@code VEDETTE FOR <user> <rights> <command> <argument>...} is a command that must be judged
 * where it runs, since it touches what it does not name: scripts, and {@code SORT} with patterns.
 * It is executed with these rights, which are the rules of {@code ACL SETUSER} for commands, keys
 * and channels, and answered as the command itself. Users who may do everything need none of it. A
 * copy that does not know the word executes nothing.
 *
 * <p>{@code VEDETTE HEARERS <SUBSCRIBE|PSUBSCRIBE|SSUBSCRIBE> <clients> <name>}, answered {@code
 * +OK}, says how many clients of the proxy hear what this connection has subscribed to, so that
 * {@code PUBLISH} and {@code PUBSUB NUMSUB} count them; without it the connection counts as one.
 *
 * <p>{@code VEDETTE CONFIRM} is answered by the directive {@code confirm-writes-users}, and from
 * then on the connection hears of each change by the push frame {@code >2 $7 confirm <policies>}.
 * The clients of a connection that has said {@code CLIENT CONFIRM <policy>} all have this policy.
 *
 * <p>{@code VEDETTE SCRIPT <source>} has the shard know a script as if EVAL had brought it.
 *
 * <p>{@code VEDETTE TRANSACT <id> <chunk>...} has the master coordinate the {@link
 * TransactionRequest} in the concatenated chunks. It is answered by an error or by {@link #WAITING}
 * and later by the push frame {@code >3 $4 wait :<id> <result>}. The result is an error, or {@code
 * *3 :<used undeclared keys> *<n> <shards> <reply>}. A connection that watches keys for the
 * transaction first sends {@code VEDETTE WATCHED <token>}.
 *
 * <p>After {@code VEDETTE LOCKS}, a command whose keys are locked is refused with {@link #LOCKED},
 * with the same effect on the connection as other refusals. The proxy then sends {@code VEDETTE
 * RESERVE <id> <timeout ms> <key>...}, which is answered like {@code VEDETTE WAIT} when the keys
 * are free. It sends the command again, followed by {@code VEDETTE RELEASE <id>}.
 *
 * <p>{@code VEDETTE TRUNK} may be asked on a new connection, by replicas too, behind {@code AUTH}
 * at most. After {@code +TRUNK <loop> <door>} it carries frames instead of RESP, for any number of
 * connections to the copies of that event loop. After any other answer it is what it was.
 */
public final class ProxyCommands {
  /** The command's name. */
  public static final String VEDETTE = "VEDETTE";

  /** Subcommand of the handshake. */
  public static final String PROXY = "PROXY";

  /** Subcommand that has a connection carry others. */
  public static final String TRUNK = "TRUNK";

  /** Subcommand that waits for replicas without blocking the connection. */
  public static final String WAIT = "WAIT";

  /** Subcommand that waits for fsyncs without blocking the connection. */
  public static final String WAITAOF = "WAITAOF";

  /** Subcommand that lets the next command wait for keys without blocking the connection. */
  public static final String BLOCK = "BLOCK";

  /** Subcommand that waits for keys and takes nothing. */
  public static final String AWAIT = "AWAIT";

  /** Subcommand that ends such waiting. */
  public static final String UNBLOCK = "UNBLOCK";

  /** Subcommand that says whose the next command is. */
  public static final String AS = "AS";

  /** Subcommand that carries a command to be judged by its user's rights. */
  public static final String FOR = "FOR";

  /** Subcommand that has a client hear of changes to keys with a prefix. */
  public static final String TRACK = "TRACK";

  /** Subcommand that has a client hear of no more changes. */
  public static final String UNTRACK = "UNTRACK";

  /** First element of the push frame that tells a client of changes. */
  public static final String CHANGED_PUSH = "changed";

  /** Subcommand that says for how many clients a subscription stands. */
  public static final String HEARERS = "HEARERS";

  /** Subcommand that tells of a script which EVAL brought to another shard. */
  public static final String SCRIPT = "SCRIPT";

  /** Subcommand that asks for the policies of users. */
  public static final String CONFIRM = "CONFIRM";

  /** First element of the push frame that tells of other ones. */
  public static final String CONFIRM_PUSH = "confirm";

  /** Subcommand that has a master coordinate a {@link TransactionRequest}. */
  public static final String TRANSACT = "TRANSACT";

  /** Subcommand that lets a transaction check the keys that this connection watches. */
  public static final String WATCHED = "WATCHED";

  /** Subcommand that carries messages from one shard's master to another's. */
  public static final String PEER = "PEER";

  /** Subcommand by which a proxy announces that it understands {@link #LOCKED}. */
  public static final String LOCKS = "LOCKS";

  /** Subcommand that waits until keys are unlocked and keeps transactions off them. */
  public static final String RESERVE = "RESERVE";

  /** Subcommand that ends a reservation. */
  public static final String RELEASE = "RELEASE";

  /**
   * Error prefix of a command whose keys are locked. The {@linkplain UndeclaredKeysError keys}
   * follow, unless the command needs the whole shard.
   */
  public static final String LOCKED = "VEDETTELOCKED";

  /** Error prefix of a transaction that the shard named after it should coordinate instead. */
  public static final String REDIRECT = "REDIRECT";

  /** Error prefix of what is to be tried again from its beginning. */
  public static final String AGAIN = "TRYAGAIN";

  /**
   * Error prefix of a script, or a transaction with scripts, that needs {@linkplain
   * UndeclaredKeysError keys of other shards}. Nothing of it was executed, nor will later commands
   * of the connection be until the next accepted handshake.
   */
  public static final String ELSEWHERE = "ELSEWHERE";

  /** What a client hears of a script whose keys cannot be had. */
  public static final String FOREIGN_KEY =
      "Script attempted to access a non local key in a cluster node";

  /**
   * Sent by proxies of data format 3 in place of a number: the connected replicas, up to a
   * majority.
   */
  public static final long AS_MANY_AS_FOLLOW = -1;

  /** Status of a command that waits for keys. */
  public static final String WAITING = "WAITING";

  /** First element of the push frame that ends a wait. */
  public static final String WAIT_PUSH = "wait";

  /** Error prefix of a copy that is not, or no longer, master at the proxy's epoch. */
  public static final String STALE_PROXY = "STALEPROXY";

  private ProxyCommands() {}
}
