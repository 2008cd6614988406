package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;

/** Exercises Spring Integration's Redis locks in both of their wait modes. */
final class SpringLocks {
  private SpringLocks() {}

  /** Exercises the locks and returns a summary. */
  static String use(Address at) throws Exception {
    LettuceConnectionFactory connections = new LettuceConnectionFactory(at.host(), at.port());
    connections.afterPropertiesSet();
    connections.start();
    try {
      int told = contend(connections, RedisLockType.PUB_SUB_LOCK);
      int tried = contend(connections, RedisLockType.SPIN_LOCK);
      return told + " turns told, " + tried + " tried";
    } finally {
      connections.destroy();
    }
  }

  private static int contend(LettuceConnectionFactory connections, RedisLockType type)
      throws Exception {
    RedisLockRegistry ann = new RedisLockRegistry(connections, "registry");
    RedisLockRegistry bob = new RedisLockRegistry(connections, "registry");
    try {
      ann.setRedisLockType(type);
      bob.setRedisLockType(type);
      Lock lock = ann.obtain("other");
      lock.lock();
      assertThat(bob.obtain("other").tryLock()).isFalse();
      lock.unlock();
      return LockContention.take(List.of(ann.obtain("lock"), bob.obtain("lock")));
    } finally {
      ann.destroy();
      bob.destroy();
    }
  }
}
