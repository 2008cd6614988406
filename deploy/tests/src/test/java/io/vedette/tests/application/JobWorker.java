package io.vedette.tests.application;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * A worker that moves jobs to its own list, runs them and records their completion. Its jobs are
 * requeued if its heartbeats stop.
 */
final class JobWorker implements AutoCloseable {
  /** The heartbeat timeout after which the reaper considers a worker dead. */
  private static final long ALIVE_MS = 800;

  private static final double BLOCK_SECONDS = 0.2;

  /** The names of the queue's keys. */
  record Keys(String waiting, String done, String workers, String prefix) {
    static Keys of(String prefix) {
      return new Keys(prefix + "waiting", prefix + "done", prefix + "workers", prefix);
    }

    String processing(String worker) {
      return prefix + "processing:" + worker;
    }

    String alive(String worker) {
      return prefix + "alive:" + worker;
    }
  }

  /** The workers' own record of their work. */
  static final class Account {
    /** How often each job was done. */
    final Map<String, AtomicLong> performed = new ConcurrentHashMap<>();

    /** The runs that the database confirmed as effective, by job. */
    final Map<String, Queue<String>> acknowledged = new ConcurrentHashMap<>();
  }

  private final String name;
  private final Keys keys;
  private final JedisSession session;
  private final Account account;
  private int doings;

  JobWorker(String name, Keys keys, JedisSession session, Account account) {
    this.name = name;
    this.keys = keys;
    this.session = session;
    this.account = account;
    session.keepTrying(jedis -> jedis.sadd(keys.workers(), name));
  }

  /** Runs the next job, if one arrives within a short timeout. */
  void work() {
    String job = take();
    if (job != null) {
      perform(job);
      acknowledge(job);
    }
  }

  /** Returns the next job; null after a short timeout. */
  String take() {
    session.keepTrying(
        jedis -> jedis.set(keys.alive(name), "yes", SetParams.setParams().px(ALIVE_MS)));
    String mine = keys.processing(name);
    // An earlier attempt may have moved a job and lost the reply.
    String left = session.keepTrying(jedis -> jedis.lindex(mine, -1));
    if (left != null) {
      return left;
    }
    try {
      return session.tryOnce(jedis ->
          jedis.blmove(
              keys.waiting(), mine, ListDirection.RIGHT, ListDirection.LEFT, BLOCK_SECONDS));
    } catch (JedisException e) {
      return null;
    }
  }

  private void perform(String job) {
    account.performed.computeIfAbsent(job, any -> new AtomicLong()).incrementAndGet();
  }

  private void acknowledge(String job) {
    doings++;
    String doing = name + "#" + doings;
    session.keepTrying(jedis -> {
      try (AbstractTransaction transaction = jedis.multi()) {
        transaction.lrem(keys.processing(name), 1, job);
        transaction.hsetnx(keys.done(), job, doing);
        return transaction.exec();
      }
    });
    if (doing.equals(session.keepTrying(jedis -> jedis.hget(keys.done(), job)))) {
      account.acknowledged.computeIfAbsent(job, any -> new ConcurrentLinkedQueue<>()).add(doing);
    }
  }

  @Override
  public void close() {
    session.close();
  }
}
