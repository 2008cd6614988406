package io.vedette.node.proxy.upstream.queue;

import io.vedette.offheap.PagedBytes;
import java.util.Arrays;

/**
 * A command's position among its client's replies, and its reply while earlier ones are missing.
 */
public final class ReplySlot {
  private PendingCommand next;
  private long requestBytes;
  private boolean isMuted;
  private boolean isFilled;
  private byte[] reply;
  private PagedBytes largeReply;

  /** When the command was read from its client, if its latency is measured; otherwise 0. */
  private long startedNs;

  private String sampleName;
  private int sampleWeight;

  ReplySlot() {}

  void reset() {
    discardReply();
    next = null;
    requestBytes = 0;
    isMuted = false;
    isFilled = false;
    startedNs = 0;
  }

  /** Returns the command whose reply follows, or null. */
  public PendingCommand next() {
    return next;
  }

  public void setNext(PendingCommand next) {
    this.next = next;
  }

  /** Returns the size that is charged to the client until it has the reply. */
  public long requestBytes() {
    return requestBytes;
  }

  public void setRequestBytes(long requestBytes) {
    this.requestBytes = requestBytes;
  }

  /** Whether the reply must not reach the client; see CLIENT REPLY. */
  public boolean isMuted() {
    return isMuted;
  }

  public void setMuted(boolean isMuted) {
    this.isMuted = isMuted;
  }

  /** Whether the reply has arrived, even if it was discarded. */
  public boolean isFilled() {
    return isFilled;
  }

  public void markFilled() {
    isFilled = true;
  }

  public void keep(byte[] bytes, int from, int to) {
    reply = Arrays.copyOfRange(bytes, from, to);
  }

  public void keep(PagedBytes pages) {
    largeReply = pages.retain();
  }

  /** Returns the kept reply; null if there is none, or if it is large. */
  public byte[] reply() {
    return reply;
  }

  public PagedBytes largeReply() {
    return largeReply;
  }

  public void discardReply() {
    reply = null;
    if (largeReply != null) {
      largeReply.release();
      largeReply = null;
    }
  }

  /** Measures the latency of the reply, as a sample for this many commands. */
  public void startSample(String name, int commands, long nowNs) {
    sampleName = name;
    sampleWeight = commands;
    startedNs = nowNs;
  }

  public boolean isSampled() {
    return startedNs != 0;
  }

  public long startedNs() {
    return startedNs;
  }

  public String sampleName() {
    return sampleName;
  }

  public int sampleWeight() {
    return sampleWeight;
  }
}
