package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;

import io.vedette.client.Address;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** A per-thread Jedis connection that reconnects and retries during a failover. */
final class JedisSession implements AutoCloseable {
  private static final long RETRY_NANOS = 20_000_000;

  /**
   * The reply timeout. It is longer than a proxy holds a command, so a failed command cannot
   * execute later.
   */
  private static final int ANSWER_MS = 25_000;

  private final HostAndPort at;
  private final AtomicLong errors;
  private Jedis jedis;

  /**
   * @param errors counts transient errors
   */
  JedisSession(Address at, AtomicLong errors) {
    this.at = new HostAndPort(at.host(), at.port());
    this.errors = errors;
  }

  /** Retries an idempotent action until it succeeds. */
  <T> T keepTrying(Function<Jedis, T> action) {
    long deadline = System.nanoTime() + WAIT_TIMEOUT.toNanos();
    while (true) {
      try {
        return tryOnce(action);
      } catch (JedisException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  /** Throws JedisException for a transient error and AssertionError for any other. */
  <T> T tryOnce(Function<Jedis, T> action) {
    try {
      return action.apply(open());
    } catch (JedisConnectionException e) {
      errors.incrementAndGet();
      close();
      throw e;
    } catch (JedisDataException e) {
      if (!RetryableErrors.isTransient(e.getMessage())) {
        throw new AssertionError(e.getMessage(), e);
      }
      errors.incrementAndGet();
      throw e;
    }
  }

  private Jedis open() {
    if (jedis == null) {
      jedis =
          new Jedis(
              at,
              DefaultJedisClientConfig.builder()
                  .timeoutMillis(ANSWER_MS)
                  .blockingSocketTimeoutMillis(ANSWER_MS)
                  .build());
    }
    return jedis;
  }

  @Override
  public void close() {
    if (jedis != null) {
      jedis.close();
      jedis = null;
    }
  }
}
