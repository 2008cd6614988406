package io.vedette.node.subsystem.pubsub;

import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ForwardingPush;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.store.command.Session;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Holds the messages of this shard's transactions and scripts in commit order, until the shard that
 * carries the channels without a hash tag has published them. Messages are numbered from 1.
 * Confined to the shard's thread.
 */
public final class MessageOutbox {
  static final long MAX_BYTES = 8L << 20;
  private static final int OVERHEAD_BYTES = 100;

  private record Entry(long number, byte[] command, Session proxy, long addedMs) {}

  private record Waiter(long number, Runnable action) {}

  private final Supplier<CopyState> state;
  private final ShardClock clock;
  private final ArrayDeque<Entry> entries = new ArrayDeque<>();
  private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
  private long lastNumber;
  private long bytes;
  private boolean isAccepting;

  MessageOutbox(Supplier<CopyState> state, ShardClock clock) {
    this.state = state;
    this.clock = clock;
  }

  /** Whether this command of a client's transaction or script must pass through the outbox. */
  public boolean carries(Session client, CommandSpec spec, CommandBatch batch, int command) {
    return client.proxy() != null
        && ChannelKeys.usesSharedSlot(spec, batch, command)
        && (!state.get().owns(ChannelKeys.SHARED_SLOT) || hasMessagesForOwnSlot());
  }

  /** Whether the slot has just arrived, so that all new messages must follow the queued ones. */
  boolean hasMessagesForOwnSlot() {
    return !isEmpty() && state.get().owns(ChannelKeys.SHARED_SLOT);
  }

  /** Returns the memory that a PUBLISH command would take. */
  public static long bytesOf(CommandBatch batch, int command) {
    return OVERHEAD_BYTES + CommandText.length(batch, command);
  }

  /** Whether messages of this size may be added. Otherwise they need a two-phase commit. */
  public boolean accepts(long moreBytes) {
    return isAccepting && bytes + moreBytes <= MAX_BYTES;
  }

  /**
   * Like {@link #accepts}, for a transaction after WATCH. A proxy cannot repeat it as a two-phase
   * commit, so it has a higher limit, and a handover waits for its messages.
   */
  public boolean acceptsWatched(long moreBytes) {
    return bytes + moreBytes <= 2 * MAX_BYTES;
  }

  public void setAccepting(boolean isAccepting) {
    this.isAccepting = isAccepting;
  }

  void add(Session proxy, byte[] command) {
    entries.add(new Entry(++lastNumber, command, proxy, clock.monotonicMs()));
    bytes += OVERHEAD_BYTES + command.length;
    proxy.proxy().onMessageQueued(lastNumber);
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public long lastNumber() {
    return lastNumber;
  }

  /** Returns the number of the last message that has been removed. */
  public long removedNumber() {
    return lastNumber - entries.size();
  }

  boolean isOldestYoungerThan(long maxMs) {
    return !isEmpty() && clock.monotonicMs() - entries.element().addedMs < maxMs;
  }

  /** Returns the PUBLISH commands up to a number. */
  public byte[] commandsUpTo(long number) {
    ByteArrayOutputStream commands = new ByteArrayOutputStream();
    for (Entry entry : entries) {
      if (entry.number > number) {
        break;
      }
      commands.writeBytes(entry.command);
    }
    return commands.toByteArray();
  }

  /** Runs an action once the messages that are queued now have been removed. */
  public void afterQueued(Runnable action) {
    if (isEmpty()) {
      action.run();
    } else {
      waiters.add(new Waiter(lastNumber, action));
    }
  }

  /** Removes the messages up to a number, and lets the proxies release the clients' replies. */
  public void removeUpTo(long number) {
    Set<Session> proxies = new LinkedHashSet<>();
    while (!isEmpty() && entries.element().number <= number) {
      Entry entry = entries.remove();
      bytes -= OVERHEAD_BYTES + entry.command.length;
      proxies.add(entry.proxy);
    }
    for (Session proxy : proxies) {
      byte[] frame = ForwardingPush.PUBLISHED.encode(number);
      proxy.socket().send(frame, 0, frame.length);
    }
    while (!waiters.isEmpty() && waiters.element().number <= number) {
      waiters.remove().action.run();
    }
  }
}
