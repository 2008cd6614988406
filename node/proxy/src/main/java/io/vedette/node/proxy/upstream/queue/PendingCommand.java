package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.node.proxy.upstream.codec.PopSource;
import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import java.util.Arrays;
import java.util.List;

/**
 * A command that has been received and not yet answered. It is an entry in the client's reply
 * order, in the queue of an upstream connection, or in both. Instances are pooled and confined to
 * one event loop.
 *
 * <p>A single-shard command is one instance in both. A multi-shard command is one instance in the
 * client's reply order, plus one per shard whose {@link #gather} collects the reply.
 */
public final class PendingCommand {
  /** How an upstream connection treats a command. */
  public enum Kind {
    /** Safe to retry if its outcome is unknown. */
    READ,
    /** Once it has been sent, it is retried only if a master reports that it was not executed. */
    WRITE,
    /** A {@code WATCH} on a client's dedicated upstream connection; otherwise treated as a read. */
    WATCH,
    /** A transaction that watches keys and writes. It is not retried if its connection is lost. */
    WATCHED_EXEC,
    /** A transaction that watches keys and only reads. */
    WATCHED_READS,
    /** A {@code VEDETTE WAIT}, answered later by a push frame. */
    WAIT,
    /** A {@code VEDETTE TRANSACT}, answered later by a push frame. Retried like a write. */
    TRANSACTION,
    /** A write that may block on keys, in which case it is answered later by a push frame. */
    BLOCKING,
    /** A read that may block on keys: XREAD. */
    BLOCKING_READ,
    /** A request from the proxy itself, such as a heartbeat. */
    PROBE,
    /** The proxy's request to end a wait. It is only needed while the connection stays open. */
    UNBLOCK,
    /** A {@code VEDETTE RESUME}; see {@code InDoubtCommands}. */
    RESUME,
    /** A script that was sent to another shard. It is retried until this shard has it too. */
    SCRIPT
  }

  public Requester client;
  public Kind kind;

  /** The next command in the client's reply order. */
  public PendingCommand next;

  /** Whether the reply has arrived and is stored in {@link #reply}. */
  public boolean answered;

  /** Whether the reply must not reach the client; see CLIENT REPLY. */
  public boolean muted;

  public byte[] reply;

  /** The collector of this subrequest's reply, or null if this is not a subrequest. */
  public ReplyCollector gather;

  public int part;

  /** The ID by which the shard knows this command's wait. */
  public long waitId;

  /** For a client's blocking pop, where its elements come from; otherwise null. */
  public PopSource popSource;

  /** Whether the command has blocked. It stays set while the command is resent. */
  public boolean hasBlocked;

  /** The chunk that holds the request's bytes. */
  public ResendBuffer.Chunk chunk;

  public int offset;
  public int length;

  /**
   * A large value that belongs between the request's bytes, or null. It is kept until the reply.
   */
  public PagedBytes pages;

  /** The number of request bytes before the large value. */
  public int pagesAt;

  /** The length of the large value, which stays set after the value is released. */
  public int longBytes;

  /** The database that the request is for. */
  public int db;

  /** For a block of commands, the number of replies before the last; 0 for a single command. */
  public int blockReplies;

  /** The number of replies to skip before this command's own, as of the latest send. */
  public int skip;

  /** Whether one of the skipped replies was a temporary refusal. */
  public boolean refused;

  /** Undeclared keys on other shards that the command's scripts need; null if none are known. */
  public List<byte[]> missingKeys;

  /**
   * The locked keys for which the shard refused the command; empty if all keys are locked, null if
   * it was not refused for a lock.
   */
  public List<byte[]> lockedKeys;

  /**
   * Sends the client's later commands on the same upstream connection, which are held back until
   * this one completes; null if none are held back.
   */
  public Runnable behind;

  /**
   * The command of which this is the only subrequest; null if this is a whole command or one of
   * several subrequests.
   */
  public PendingCommand whole;

  /**
   * The command's exactly-once number while it is in flight or in doubt, otherwise 0; see {@code
   * WriteNumbering}.
   */
  public long number;

  /** For a read, the number of writes that its client had sent before it. */
  public long writesBefore;

  /** Whether the command calls a script, which counts as a write but may only read. */
  public boolean callsScript;

  /** Whether the command must keep its position among its client's commands on other keys. */
  public boolean isBarrier;

  /** Whether this is a client's WAIT or WAITAOF, and not another kind of wait. */
  public boolean waitsForReplicas;

  /** Whether the master was told not to record the reply if the command changes nothing. */
  public boolean isRepeatable;

  /** The generation in which a master reported that this write was not executed; 0 for none. */
  public long clearedIn;

  /** The client's commands in a cross-shard transaction, whose request encodes them; else null. */
  public CommandBatch carried;

  /** When the command was accepted. */
  public long sinceMs;

  /** When the command was read from its client, if its latency is measured; otherwise 0. */
  private long startedNs;

  /** The command's name, if its latency is measured. */
  private String command;

  /** The number of commands that the latency sample represents. */
  private int sampleWeight;

  /** Whether the next reply for this command goes to the client unchanged. */
  public boolean isPlain() {
    return skip == 0 && gather == null && (kind == Kind.READ || kind == Kind.WRITE);
  }

  /** Returns the size of the whole request, in bytes. */
  public long requestBytes() {
    return (long) length + longBytes;
  }

  /**
   * Parses the request that is queued on an upstream connection. A large value appears as empty.
   */
  public CommandBatch commands() {
    int gap = pages == null ? -1 : offset + pagesAt;
    return BufferedRequest.parse(chunk.bytes, offset, offset + length, gap);
  }

  /** Like {@link #commands}, but includes the large value. */
  public CommandBatch wholeCommands() {
    if (pages == null) {
      return commands();
    }
    byte[] all = new byte[length + longBytes];
    System.arraycopy(chunk.bytes, offset, all, 0, pagesAt);
    pages.copyTo(0, all, pagesAt, longBytes);
    System.arraycopy(chunk.bytes, offset + pagesAt, all, pagesAt + longBytes, length - pagesAt);
    return BufferedRequest.parse(all, 0, all.length, -1);
  }

  /** Returns a copy of the request's bytes. Valid only while an upstream connection stores them. */
  public byte[] requestCopy() {
    return Arrays.copyOfRange(chunk.bytes, offset, offset + length);
  }

  /** Inserts a shared large value after the first {@code at} bytes of the request. */
  public void share(PagedBytes value, int at) {
    pages = value.retain();
    pagesAt = at;
    longBytes = value.length();
  }

  public void releasePages() {
    if (pages != null) {
      pages.release();
      pages = null;
    }
  }

  /** The command that holds the position in the client's reply order; see {@link #whole}. */
  public PendingCommand outermost() {
    return whole == null ? this : whole.outermost();
  }

  public boolean isWrite() {
    return kind == Kind.WRITE
        || kind == Kind.WATCHED_EXEC
        || kind == Kind.BLOCKING
        || kind == Kind.TRANSACTION;
  }

  /** Whether the request contains a PUBLISH or SPUBLISH. Parses it, so it is for rare paths. */
  public boolean publishes() {
    return BufferedRequest.publishes(carried == null ? commands() : carried);
  }

  /** Whether this is a request from the proxy itself, whose reply no client awaits. */
  public boolean isOwn() {
    return kind == Kind.PROBE || kind == Kind.UNBLOCK || kind == Kind.RESUME || kind == Kind.SCRIPT;
  }

  /** Whether this is a client's WAIT that continues on the next master after a lost socket. */
  public boolean followsHandover(KnownMaster shard) {
    return waitsForReplicas && client.written().followsHandover(shard);
  }

  public boolean mayWaitForKeys() {
    return kind == Kind.BLOCKING || kind == Kind.BLOCKING_READ;
  }

  /** Whether this is a WAIT or a command that may block on keys. */
  public boolean mayWait() {
    return kind == Kind.WAIT || mayWaitForKeys();
  }

  /**
   * Measures the latency of the reply as a sample for this many commands; a time of 0 stops that.
   */
  public void timed(String name, int commands, long nowNs) {
    command = name;
    sampleWeight = commands;
    startedNs = nowNs;
  }

  public boolean isTimed() {
    return startedNs != 0;
  }

  public long startedNs() {
    return startedNs;
  }

  public String command() {
    return command;
  }

  public int sampleWeight() {
    return sampleWeight;
  }

  /** The maximum number of entries kept for reuse, per event loop. */
  private static final int MAX_POOLED = 16 * 1024;

  /** The unused entries of one event loop. */
  public static final class Pool {
    private PendingCommand free;
    private int count;

    public PendingCommand take(Requester client, Kind kind) {
      PendingCommand pending = free;
      if (pending == null) {
        pending = new PendingCommand();
      } else {
        free = pending.next;
        pending.next = null;
        count--;
      }
      pending.client = client;
      pending.kind = kind;
      return pending;
    }

    public void give(PendingCommand pending) {
      pending.releasePages();
      pending.longBytes = 0;
      pending.client = null;
      pending.answered = false;
      pending.muted = false;
      pending.reply = null;
      pending.gather = null;
      pending.chunk = null;
      pending.blockReplies = 0;
      pending.skip = 0;
      pending.refused = false;
      pending.number = 0;
      pending.writesBefore = 0;
      pending.callsScript = false;
      pending.isBarrier = false;
      pending.waitsForReplicas = false;
      pending.isRepeatable = false;
      pending.clearedIn = 0;
      pending.carried = null;
      pending.popSource = null;
      pending.hasBlocked = false;
      pending.missingKeys = null;
      pending.lockedKeys = null;
      pending.behind = null;
      pending.whole = null;
      pending.next = null;
      if (count < MAX_POOLED) {
        pending.next = free;
        free = pending;
        count++;
      }
    }
  }
}
