package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;

/**
 * A test application in which threads of two Redisson clients share a resource under a Redisson
 * lock. It checks that only one thread holds the lock at a time.
 */
final class SharedLockApplication implements Application {
  private static final int CLERKS_EACH = 2;

  /** The lock's lease, which is longer than a failover. */
  private static final long LEASE_SECONDS = 8;

  private static final long WAIT_SECONDS = 10;

  /**
   * How long a thread holds the lock. It is long enough that the lock is held whenever a master is
   * killed.
   */
  private static final long SALE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final List<RedissonClient> shops;
  private final String name;
  private final ApplicationThreads threads = new ApplicationThreads();
  private final AtomicInteger atTheTill = new AtomicInteger();
  private final AtomicLong turns = new AtomicLong();
  private final AtomicLong errors = new AtomicLong();

  private SharedLockApplication(ApplicationDatabase database) {
    shops = List.of(RedissonObjects.connect(database.at()), RedissonObjects.connect(database.at()));
    name = database.prefix() + "till";
  }

  static SharedLockApplication start(ApplicationDatabase database) {
    SharedLockApplication till = new SharedLockApplication(database);
    for (int shop = 0; shop < till.shops.size(); shop++) {
      RLock lock = till.shops.get(shop).getLock(till.name);
      for (int clerk = 0; clerk < CLERKS_EACH; clerk++) {
        till.threads.repeat("clerk-" + shop + "-" + clerk, () -> till.use(lock));
      }
    }
    return till;
  }

  private void use(RLock lock) {
    long beganNanos = System.nanoTime();
    try {
      if (!lock.tryLock(WAIT_SECONDS, LEASE_SECONDS, TimeUnit.SECONDS)) {
        return;
      }
      try {
        assertThat(atTheTill.incrementAndGet()).as("clerks at the till").isEqualTo(1);
        LockSupport.parkNanos(SALE_NANOS);
        atTheTill.decrementAndGet();
      } finally {
        // Throws if the lock was lost in a failover.
        lock.unlock();
      }
      turns.incrementAndGet();
    } catch (RedisException e) {
      errors.incrementAndGet();
    } catch (IllegalMonitorStateException e) {
      if (System.nanoTime() - beganNanos < TimeUnit.SECONDS.toNanos(LEASE_SECONDS)) {
        throw e;
      }
      // The lock's lease has expired.
      errors.incrementAndGet();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  @Override
  public long progress() {
    threads.check();
    return turns.get();
  }

  @Override
  public String finish() {
    threads.end();
    return String.format(Locale.ROOT, "%d turns at the till, %d errors", turns.get(), errors.get());
  }

  @Override
  public void close() {
    threads.abandon();
    shops.forEach(RedissonClient::shutdown);
  }
}
