package io.vedette.tests.application;

import io.lettuce.core.Consumer;
import io.lettuce.core.RedisException;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XAutoClaimArgs;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A stream consumer that books and acknowledges each order atomically, and claims the idle entries
 * of other consumers.
 */
final class EventConsumer implements AutoCloseable {
  static final String GROUP = "accounting";

  /** The field of an entry that names the order. */
  static final String ORDER = "order";

  private static final int BATCH = 5;
  private static final Duration BLOCK = Duration.ofMillis(200);

  /** The idle time after which another consumer claims an entry. */
  private static final Duration CLAIM_IDLE_TIME = Duration.ofMillis(500);

  /** The consumers' own record of their work. */
  static final class Account {
    final AtomicLong deliveries = new AtomicLong();
    final AtomicLong takenOver = new AtomicLong();

    /** The bookings that the database confirmed as effective, by order. */
    final Map<String, Queue<String>> booked = new ConcurrentHashMap<>();
  }

  private final String name;
  private final String stream;
  private final String books;
  private final LettuceSession session;
  private final Account account;
  private String claimCursor = "0-0";
  private int bookings;

  /**
   * @param books the hash of all orders that were booked
   */
  EventConsumer(String name, String stream, String books, LettuceSession session, Account account) {
    this.name = name;
    this.stream = stream;
    this.books = books;
    this.session = session;
    this.account = account;
  }

  /** Books new and claimed entries. */
  void work() {
    take().forEach(this::book);
    takeOver().forEach(this::book);
  }

  /** Reads new entries for this consumer; empty after a short timeout. */
  @SuppressWarnings("unchecked") // Lettuce takes streams as a generic array.
  List<StreamMessage<String, String>> take() {
    try {
      List<StreamMessage<String, String>> entries =
          session.tryOnce(redis ->
              redis.xreadgroup(
                  Consumer.from(GROUP, name),
                  XReadArgs.Builder.block(BLOCK).count(BATCH),
                  StreamOffset.lastConsumed(stream)));
      account.deliveries.addAndGet(entries.size());
      return entries;
    } catch (RedisException e) {
      // Entries in the lost reply are claimed later.
      return List.of();
    }
  }

  private List<StreamMessage<String, String>> takeOver() {
    var claimed =
        session.keepTrying(redis ->
            redis.xautoclaim(
                stream,
                new XAutoClaimArgs<String>()
                    .consumer(Consumer.from(GROUP, name))
                    .minIdleTime(CLAIM_IDLE_TIME)
                    .startId(claimCursor)
                    .count(BATCH)));
    claimCursor = claimed.getId();
    account.takenOver.addAndGet(claimed.getMessages().size());
    return claimed.getMessages();
  }

  private void book(StreamMessage<String, String> entry) {
    bookings++;
    String order = entry.getBody().get(ORDER);
    String booking = name + "#" + bookings;
    session.keepTrying(redis -> {
      LettuceSession.transaction(
          redis,
          queued -> {
            queued.hsetnx(books, order, booking);
            queued.xack(stream, GROUP, entry.getId());
          });
      return booking;
    });
    if (booking.equals(session.keepTrying(redis -> redis.hget(books, order)))) {
      account.booked.computeIfAbsent(order, any -> new ConcurrentLinkedQueue<>()).add(booking);
    }
  }

  @Override
  public void close() {
    session.close();
  }
}
