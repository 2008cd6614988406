package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.TransactionResult;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/** A per-thread Lettuce connection that retries during a failover. */
final class LettuceSession implements AutoCloseable {
  private static final long RETRY_NANOS = 20_000_000;

  private final StatefulRedisConnection<String, String> connection;
  private final AtomicLong errors;

  /**
   * @param errors counts transient errors
   */
  LettuceSession(RedisClient client, AtomicLong errors) {
    this.connection = client.connect();
    this.errors = errors;
  }

  /** Retries an idempotent action until it succeeds. */
  <T> T keepTrying(Function<RedisCommands<String, String>, T> action) {
    long deadline = System.nanoTime() + WAIT_TIMEOUT.toNanos();
    while (true) {
      try {
        return tryOnce(action);
      } catch (RedisException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  /** Runs the commands between MULTI and EXEC. */
  static void transaction(
      RedisCommands<String, String> redis, Consumer<RedisCommands<String, String>> commands) {
    redis.multi();
    try {
      commands.accept(redis);
    } catch (RuntimeException e) {
      redis.discard();
      throw e;
    }
    TransactionResult result = redis.exec();
    if (result.wasDiscarded()) {
      throw new AssertionError("discarded, though nothing was watched");
    }
    for (Object reply : result) {
      if (reply instanceof RedisException e) {
        throw e;
      }
    }
  }

  /** Throws RedisException for a transient error and AssertionError for any other. */
  <T> T tryOnce(Function<RedisCommands<String, String>, T> action) {
    try {
      return action.apply(connection.sync());
    } catch (RedisCommandExecutionException e) {
      if (!RetryableErrors.isTransient(e.getMessage())) {
        throw new AssertionError(e.getMessage(), e);
      }
      errors.incrementAndGet();
      throw e;
    } catch (RedisException e) {
      errors.incrementAndGet();
      throw e;
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
