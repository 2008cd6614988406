package io.vedette.node.proxy.upstream;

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
  /** What is special about a command on its way through an upstream connection. */
  public enum Kind {
    /** May be asked again when its fate is unknown. */
    READ,
    /** Must not be sent twice: its fate is unknown once it was sent and not answered. */
    WRITE,
    /** A {@code WATCH} on an upstream connection of the client's own; else like a read. */
    WATCH,
    /** A transaction that watches keys and writes: void once its connection is lost. */
    WATCHED_EXEC,
    /** A transaction that watches keys and only reads. */
    WATCHED_READS,
    /** A {@code VEDETTE WAIT}, answered later by a push frame. */
    WAIT,
    /** A {@code VEDETTE TRANSACT}, answered later by a push frame. Never sent twice. */
    TRANSACTION,
    /** A write that may wait for keys; then it is answered later by a push frame. */
    BLOCKING,
    /** A read that may wait for keys: XREAD. */
    BLOCKING_READ,
    /** The proxy's own question whether the shard is there. */
    PROBE,
    /** The proxy's own word that a wait is to end; needed for as long as the connection lives. */
    UNBLOCK,
    /** A script that another shard got: told again until this one has it. */
    SCRIPT
  }

  public Requester client;
  Kind kind;

  /** Next in the client's order. */
  public PendingCommand next;

  /** Whether the reply is there, in {@link #reply}; else it is awaited. */
  public boolean answered;

  /** Set when replies must not reach the client, see CLIENT REPLY. */
  public boolean muted;

  public byte[] reply;

  /** The collector of this subrequest's reply, or null if this is not a subrequest. */
  public ReplyCollector gather;

  public int part;

  /** Names a wait towards the shard. */
  public long waitId;

  /** The request's bytes. */
  ResendBuffer.Chunk chunk;

  int offset;
  public int length;

  /** A long value that stands between the request's bytes, or null; kept until the reply. */
  PagedBytes pages;

  /** How many bytes of the request come before it. */
  int pagesAt;

  /** Its length, also when it is no longer needed. */
  int longBytes;

  /** Database that the request is for. */
  public int db;

  /** Replies of the block of commands before the last one's; 0 for a single command. */
  public int blockReplies;

  /** Replies to pass over before this one's, as sent last. */
  int skip;

  /** Whether one of the skipped replies said that the command may not be executed now. */
  boolean refused;

  /** Keys of other shards that the scripts in it need beyond those it names; null: none known. */
  public List<byte[]> lacked;

  /** The locked keys for which the shard refused it, empty for all keys; else null. */
  List<byte[]> lockedKeys;

  /**
   * What its client sent behind it to the same upstream connection, which then waits for it; else
   * null.
   */
  public Runnable behind;

  /**
   * The command of which this is the only subrequest; null if this is a whole command or one of
   * several subrequests.
   */
  public PendingCommand whole;

  /** When it was accepted. */
  long sinceMs;

  /** When it was read from its client, if its time is taken; else 0. */
  private long begunNs;

  /** Its name, if its time is taken. */
  private String command;

  /** How many commands that time is to count for. */
  private int standsFor;

  /** Whether its next reply is the client's as it is. */
  boolean isPlain() {
    return skip == 0 && gather == null && (kind == Kind.READ || kind == Kind.WRITE);
  }

  /** Bytes of the whole request. */
  public long requestBytes() {
    return (long) length + longBytes;
  }

  /**
   * The commands of a request that waits at an upstream connection; a long value counts as an empty
   * one.
   */
  public CommandBatch commands() {
    int gap = pages == null ? -1 : offset + pagesAt;
    return BufferedRequest.parse(chunk.bytes, offset, offset + length, gap);
  }

  /** The same with a long value in its place. */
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

  /** The request's bytes, as long as an upstream connection keeps them. */
  byte[] requestCopy() {
    return Arrays.copyOfRange(chunk.bytes, offset, offset + length);
  }

  /** Has a long value stand behind so many bytes of the request. */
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

  /** Whether the proxy asks for itself: nobody waits for the reply. */
  public boolean isOwn() {
    return kind == Kind.PROBE || kind == Kind.UNBLOCK || kind == Kind.SCRIPT;
  }

  public boolean mayWaitForKeys() {
    return kind == Kind.BLOCKING || kind == Kind.BLOCKING_READ;
  }

  /** Whether its client may have asked to wait. */
  public boolean mayWait() {
    return kind == Kind.WAIT || mayWaitForKeys();
  }

  /** Has the time of its reply be looked at, for so many commands; at 0 no longer. */
  public void timed(String name, int commands, long nowNs) {
    command = name;
    standsFor = commands;
    begunNs = nowNs;
  }

  public boolean isTimed() {
    return begunNs != 0;
  }

  public long begunNs() {
    return begunNs;
  }

  public String command() {
    return command;
  }

  public int standsFor() {
    return standsFor;
  }

  /** Most entries kept for reuse, per event loop. */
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
      pending.lacked = null;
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
