package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.log.MigrationMark;
import io.vedette.protocol.aof.RepeatedWrites;
import io.vedette.protocol.aof.RepeatedWrites.Range;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.reply.ReplyRecords;
import io.vedette.store.transaction.TransactionRecords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Finds the lost writes that the cluster repeats by itself, from the records in their stream. A
 * proxy resends the exactly-once writes whose replies it has not acknowledged. A cross-shard
 * transaction is retried or its commit is delivered again, and a slot migration starts over.
 */
final class RepeatedWritesFinder {
  /** Far more than a slot migration writes between two marks. */
  private static final int MAX_RECENT_WRITES = 65_536;

  private static final int MAX_NAME_BYTES = 9;

  /** A batch whose replies the proxy has once it acknowledges this position. */
  private record InFlight(Range writes, long position) {}

  private final List<Range> ranges = new ArrayList<>();
  private final Map<Long, Queue<InFlight>> sequences = new HashMap<>();
  private final Deque<Long> recentOffsets = new ArrayDeque<>();
  private int writes;

  /** The index of the first write of the current MULTI block. */
  private int blockStart;

  /** The current block's record of replies; null if it has none. */
  private ReplyRecords.Progress blockReplies;

  private boolean isCrossShardBlock;

  /** Counts a write that is saved. */
  void onWrite(long streamOffset) {
    writes++;
    recentOffsets.add(streamOffset);
    if (recentOffsets.size() > MAX_RECENT_WRITES) {
      recentOffsets.remove();
    }
  }

  /** Inspects a command that is not a write. */
  void onControl(CommandBatch batch, int command, long streamOffset) {
    String name = new String(batch.copy(command, 0, MAX_NAME_BYTES), StandardCharsets.US_ASCII);
    if (name.equalsIgnoreCase("multi")) {
      startBlock();
    } else if (name.equalsIgnoreCase("exec")) {
      endBlock();
    } else if (name.equalsIgnoreCase("replconf") && batch.argumentCount(command) == 3) {
      byte[] argument = batch.copy(command, 2, Integer.MAX_VALUE);
      isCrossShardBlock |= TransactionRecords.isRecord(argument);
      ReplyRecords.progressOf(argument).ifPresent(this::onReplies);
      MigrationMark.markedBytes(argument).ifPresent(bytes -> onMigrated(streamOffset - bytes));
    }
  }

  private void startBlock() {
    blockStart = writes;
    blockReplies = null;
    isCrossShardBlock = false;
  }

  private void endBlock() {
    if (writes > blockStart && isCrossShardBlock) {
      // Sequence IDs are positive, so this group is unique.
      ranges.add(new Range(-1L - blockStart, blockStart, writes - 1));
    } else if (writes > blockStart && blockReplies != null) {
      Range batch = new Range(blockReplies.sequenceId(), blockStart, writes - 1);
      inFlight(blockReplies.sequenceId()).add(new InFlight(batch, blockReplies.position()));
    }
    startBlock();
  }

  private void onReplies(ReplyRecords.Progress record) {
    blockReplies = record;
    Queue<InFlight> batches = inFlight(record.sequenceId());
    while (!batches.isEmpty() && batches.element().position() <= record.acknowledged()) {
      batches.remove();
    }
  }

  private Queue<InFlight> inFlight(long sequenceId) {
    return sequences.computeIfAbsent(
        sequenceId, _ -> new PriorityQueue<>(Comparator.comparingLong(InFlight::position)));
  }

  private void onMigrated(long startOffset) {
    int count = (int) recentOffsets.stream().filter(offset -> offset >= startOffset).count();
    recentOffsets.clear();
    if (count > 0) {
      ranges.add(new Range(RepeatedWrites.MIGRATION, writes - count, writes - 1));
    }
  }

  RepeatedWrites result() {
    List<Range> all = new ArrayList<>(ranges);
    sequences.values().forEach(batches -> batches.forEach(batch -> all.add(batch.writes())));
    all.sort(Comparator.comparingInt(Range::first));
    return new RepeatedWrites(all);
  }
}
