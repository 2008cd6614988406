package io.vedette.node.engine.execution;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.keyspace.Database;

/**
 * Prefetches the keys of pipelined and multi-key commands into the CPU cache. In a database larger
 * than the cache, each lookup causes several cache misses; prefetching lets the misses of many
 * lookups overlap.
 */
public final class KeyPrefetcher {
  /** Keys per prefetch: few enough to stay in the CPU cache. */
  private static final int KEYS = 16;

  private static final int MIN_KEYS_OF_A_COMMAND = 4;

  /** More keys would be evicted from the CPU cache before they are used. */
  private static final int MAX_KEYS_OF_A_COMMAND = 512;

  /** A database with fewer keys already fits in the CPU cache. */
  private static final int MIN_SIZE = 8_000;

  private final long[] hashes = new long[KEYS];
  private int count;
  private int lastCommand;
  private int nextWindow;

  /** Keeps the reads from being optimized away. */
  private int touched;

  /** Called before each command. Periodically prefetches the keys of the next commands. */
  public void reached(CommandBatch batch, int command, Database data) {
    // A prefetch window can start at any position, because a replica skips commands like MULTI.
    boolean startsWindow = command <= lastCommand || command >= nextWindow;
    lastCommand = command;
    nextWindow = startsWindow ? command + KEYS : nextWindow;
    if (startsWindow && batch.size() - command > 1 && data.size() >= MIN_SIZE) {
      touch(batch, command, Math.min(batch.size(), command + KEYS), data);
    }
  }

  /** Prefetches each command's first argument, which is harmless if it is not a key. */
  public void touch(CommandBatch batch, int from, int until, Database data) {
    for (int i = from; i < until; i++) {
      if (batch.argumentCount(i) > 1) {
        add(batch, i, 1, data);
      }
    }
    touchAll(data);
  }

  /** Prefetches the keys of a variadic command. */
  public void touch(CommandSpec spec, CommandBatch batch, int command, Database data) {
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

  /** Short, separate loops let the CPU overlap more cache misses. */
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
