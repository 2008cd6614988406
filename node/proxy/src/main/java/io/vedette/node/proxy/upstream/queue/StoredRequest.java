package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import java.util.Arrays;

/** The bytes of a command's request, which are kept until it is answered. */
public final class StoredRequest {
  private ResendBuffer.Chunk chunk;
  private int offset;
  private int length;

  /** A large value that belongs after the first {@link #pagesAt} bytes, or null. */
  private PagedBytes pages;

  private int pagesAt;
  private int db;
  private int leadingReplies;
  private boolean hasPreface;
  private boolean callsScript;

  /** The client's commands in a cross-shard transaction, whose request encodes them; else null. */
  private CommandBatch carried;

  StoredRequest() {}

  void reset() {
    db = 0;
    leadingReplies = 0;
    hasPreface = false;
    callsScript = false;
    carried = null;
  }

  /**
   * Copies the request.
   *
   * @param preface a request with a reply of its own, to send directly before; null for none
   */
  public void store(ResendBuffer buffer, byte[] preface, byte[] source, int from, int count) {
    if (preface != null) {
      byte[] both = Arrays.copyOf(preface, preface.length + count);
      System.arraycopy(source, from, both, preface.length, count);
      pagesAt += preface.length;
      leadingReplies++;
      hasPreface = true;
      store(buffer, null, both, 0, both.length);
      return;
    }
    // The array of a cross-shard transaction has no other user.
    chunk =
        carried != null && count == source.length
            ? buffer.adopt(source)
            : buffer.append(source, from, count);
    offset = chunk.limit() - count;
    length = count;
  }

  /** Inserts a shared large value after the first {@code at} bytes of the request. */
  public void share(PagedBytes value, int at) {
    pages = value.retain();
    pagesAt = at;
  }

  /** Moves the bytes out of a shared chunk, all of which a long wait would keep in memory. */
  void isolate() {
    if (length < array().length / 2) {
      chunk = chunk.exchange(copy());
      offset = 0;
    }
  }

  /** Frees the bytes, if there are any. */
  public void release() {
    if (chunk != null) {
      chunk.release();
      chunk = null;
    }
    if (pages != null) {
      pages.release();
      pages = null;
    }
  }

  public boolean isStored() {
    return chunk != null;
  }

  /** Returns the array that holds the request, and often its neighbors. */
  public byte[] array() {
    return chunk.bytes();
  }

  public int offset() {
    return offset;
  }

  /** Returns the length without the large value. */
  public int length() {
    return length;
  }

  /** Returns the large value, or null. */
  public PagedBytes pages() {
    return pages;
  }

  public int pagesAt() {
    return pagesAt;
  }

  public int largeValueBytes() {
    return pages == null ? 0 : pages.length();
  }

  public long totalBytes() {
    return (long) length + largeValueBytes();
  }

  public int db() {
    return db;
  }

  public void setDb(int db) {
    this.db = db;
  }

  /** For a block of commands, returns the number of replies before the last; otherwise 0. */
  public int leadingReplies() {
    return leadingReplies;
  }

  public void setLeadingReplies(int count) {
    leadingReplies = count;
  }

  public boolean hasPreface() {
    return hasPreface;
  }

  /** Whether the command calls a script, which counts as a write but may only read. */
  public boolean callsScript() {
    return callsScript;
  }

  public void setCallsScript(boolean callsScript) {
    this.callsScript = callsScript;
  }

  /** Records the client's commands that this request of a cross-shard transaction encodes. */
  public void setCarried(CommandBatch commands) {
    carried = commands;
  }

  /** Parses the request. A large value appears as empty. */
  public CommandBatch commands() {
    return BufferedRequest.parse(
        array(), offset, offset + length, pages == null ? -1 : offset + pagesAt);
  }

  /** Parses the request with its large value. */
  public CommandBatch wholeCommands() {
    if (pages == null) {
      return commands();
    }
    byte[] all = new byte[length + pages.length()];
    System.arraycopy(array(), offset, all, 0, pagesAt);
    pages.copyTo(0, all, pagesAt, pages.length());
    System.arraycopy(array(), offset + pagesAt, all, pagesAt + pages.length(), length - pagesAt);
    return BufferedRequest.parse(all, 0, all.length, -1);
  }

  /** Returns the bytes without the large value. */
  public byte[] copy() {
    return Arrays.copyOfRange(array(), offset, offset + length);
  }

  /** Whether the request contains a PUBLISH or SPUBLISH. Parses it, so it is for rare paths. */
  public boolean publishes() {
    return BufferedRequest.publishes(carried == null ? commands() : carried);
  }
}
