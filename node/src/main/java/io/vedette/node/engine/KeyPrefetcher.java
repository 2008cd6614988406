package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.keyspace.Database;

/**
 * Prefetches the keys of pipelined and multi-key commands into the CPU cache. In a database larger
 * than the cache, each lookup causes several cache misses; prefetching lets the misses of many
 * lookups overlap.
 */
final class KeyPrefetcher {
  /** So many keys at once, a power of two: all that is touched stays in the processor's cache. */
  private static final int KEYS = 16;

  private static final int MIN_KEYS_OF_A_COMMAND = 4;

  /** What is touched for more would not stay until it is used. */
  private static final int MAX_KEYS_OF_A_COMMAND = 512;

  /** A smaller database lies in the cache as it is. */
  private static final int MIN_SIZE = 8_000;

  private final long[] hashes = new long[KEYS];
  private int count;

  /** Keeps the reads from being optimized away. */
  private int touched;

  /** A command of a batch is the next to be executed: looks at those behind it now and then. */
  void reached(CommandBatch batch, int command, Database data) {
    if ((command & KEYS - 1) == 0 && batch.size() - command > 1 && data.size() >= MIN_SIZE) {
      touch(batch, command, Math.min(batch.size(), command + KEYS), data);
    }
  }

  /** Of commands of a batch. Takes the first argument for a key: where it is none, no harm done. */
  void touch(CommandBatch batch, int from, int until, Database data) {
    for (int i = from; i < until; i++) {
      if (batch.argumentCount(i) > 1) {
        add(batch, i, 1, data);
      }
    }
    touchAll(data);
  }

  /** Of one command that takes as many keys as are given. */
  void touch(CommandSpec spec, CommandBatch batch, int command, Database data) {
    if (spec.lastKey() != -1 || data.size() < MIN_SIZE) {
      return;
    }
    int first = spec.firstKey();
    int step = spec.keyStep();
    int places = batch.argumentCount(command) - first;
    if (places >= step * MIN_KEYS_OF_A_COMMAND) {
      int end = first + Math.min(places, step * MAX_KEYS_OF_A_COMMAND);
      for (int i = first; i < end; i += step) {
        add(batch, command, i, data);
      }
      touchAll(data);
    }
  }

  private void add(CommandBatch batch, int command, int argument, Database data) {
    long hash =
        data.hash(batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
    hashes[count++] = hash;
    if (count == KEYS) {
      touchAll(data);
    }
  }

  /** The shorter a loop is, the more of its waits the processor has under way at once. */
  private void touchAll(Database data) {
    for (int i = 0; i < count; i++) {
      touched += data.prefetchSlot(hashes[i]);
    }
    for (int i = 0; i < count; i++) {
      touched += data.touchEntry(hashes[i]);
    }
    count = 0;
  }
}
