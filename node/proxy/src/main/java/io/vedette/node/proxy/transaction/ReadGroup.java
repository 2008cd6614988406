package io.vedette.node.proxy.transaction;

import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.CrossShardState;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.gather.Scatter;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.reads.KeyBuckets;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;

/**
 * Consecutive reads of a client that go to several shards at once, without locks. Behind its reads,
 * each shard reports the age of the newest change to their keys. If all ages exceed the time since
 * the first request, every value held at that instant, and the client gets the replies.
 *
 * <p>Otherwise the group tries once more, and then runs as a read-only transaction. The client's
 * next commands wait, so that a repeated read cannot see them.
 */
final class ReadGroup implements CrossShardState.Group {
  private static final int MAX_ATTEMPTS = 2;

  /** The margin for a master's clock that runs faster than the proxy's, as for leases. */
  private static final int DRIFT_PERCENT = 5;

  /** Smaller replies are always kept, because the client's window limits their number. */
  private static final int MIN_DROPPED_BYTES = 8 * 1024;

  private static final long MAX_BUFFERED_BYTES = 32 << 20;

  private static final class Read {
    private final PendingCommand place;
    private final CrossShardCommands command;
    private final byte[] preface;
    private int shard;
    private byte[] reply;

    /** The shards of a read with keys on several; otherwise null. */
    private BitSet shards;

    Read(PendingCommand place, CrossShardCommands command, byte[] preface) {
      this.place = place;
      this.command = command;
      this.preface = preface;
    }

    boolean uses(int index) {
      return shards == null ? shard == index : shards.get(index);
    }
  }

  private final ProxyCore core;
  private final ProxySession session;
  private final Runnable onTransaction;
  private final List<Read> reads = new ArrayList<>();
  private int requestBytes;
  private int attempts;

  /** When a master last answered that it has only begun to track changes. */
  private OptionalLong trackedSinceNs = OptionalLong.empty();

  /**
   * @param onTransaction runs if the reads fall back to a transaction
   */
  ReadGroup(ProxyCore core, ProxySession session, Runnable onTransaction) {
    this.core = core;
    this.session = session;
    this.onTransaction = onTransaction;
  }

  @Override
  public boolean tryAdd(CrossShardCommands commands) {
    return false;
  }

  @Override
  public boolean tryAddPlain(CrossShardCommands command, int shard) {
    int length = command.requests().length;
    if (!reads.isEmpty() && length > TransactionGroup.MAX_BYTES - requestBytes) {
      return false;
    }
    requestBytes += length;
    reads.add(new Read(session.begin(Kind.READ, length), command, session.preface()));
    return true;
  }

  @Override
  public void addMessage(Runnable publish) {
    throw new IllegalStateException("a run of reads has no messages");
  }

  @Override
  public void submit() {
    session.pauseUntilAnswered();
    new Attempt().start();
  }

  private void submitPlain(PendingCommand command, Read read) {
    byte[] request = read.command.requests();
    command.submit(
        session.transaction.upstreamFor(core.shard(read.shard)),
        read.preface,
        request,
        0,
        request.length);
  }

  private void runAsTransaction() {
    onTransaction.run();
    TransactionGroup group = new TransactionGroup(core, session);
    reads.forEach(read -> group.adopt(read.place, read.command, read.shard));
    group.submit();
  }

  private final class Attempt implements ReplyCollector {
    private final SlotRouting routing = core.routing();
    private final int handovers = core.shards().handovers();
    private final long startNs = core.nowNs();

    /** By shard, the buckets of the keys that are read there; null if there are none. */
    private final ReplyBuffer[] buckets = new ReplyBuffer[routing.shards()];

    /** By shard, the error that it has returned instead of an age; otherwise null. */
    private final byte[][] errors = new byte[routing.shards()][];

    private boolean hasSplitRead;
    private boolean hasDroppedReply;
    private long bufferedBytes;
    private long minAgeMicros = Long.MAX_VALUE;

    /** Includes one for {@link #start}, because a request can fail at once. */
    private int missing = 1;

    void start() {
      attempts++;
      ReplyBuffer requests = core.request();
      reads.forEach(read -> requests.raw(read.command.requests()));
      CommandBatch parsed = CommandBatch.wrap(requests.toByteArray());
      CommandSpec[] specs = new CommandSpec[reads.size()];
      for (int i = 0; i < specs.length; i++) {
        specs[i] =
            CommandTable.standard().find(parsed.bytes(), parsed.offset(i, 0), parsed.length(i, 0));
        route(reads.get(i), parsed, i, specs[i]);
      }
      if (reads.size() == 1 && !hasSplitRead) {
        submitPlain(reads.getFirst().place, reads.getFirst());
      } else if (hasIndivisibleRead(specs)) {
        runAsTransaction();
      } else {
        send(parsed, specs);
      }
    }

    private void route(Read read, CommandBatch parsed, int command, CommandSpec spec) {
      if (spec.isForAllKeys()) {
        // An empty list of buckets stands for all keys.
        Arrays.setAll(buckets, _ -> new ReplyBuffer());
        read.shard = SlotRouting.CROSS;
        read.shards = new BitSet();
        read.shards.set(0, buckets.length);
        hasSplitRead = true;
        return;
      }
      int[] keys = spec.keysIn(parsed, command, 0);
      read.shard = 0;
      read.shards = null;
      for (int i = 0; i < keys.length; i++) {
        int offset = parsed.offset(command, keys[i]);
        int length = parsed.length(command, keys[i]);
        int shard = routing.shardOf(parsed.bytes(), offset, length);
        addBucket(shard, KeyBuckets.of(parsed.bytes(), offset, length));
        if (i == 0) {
          read.shard = shard;
        } else if (read.shards != null) {
          read.shards.set(shard);
        } else if (shard != read.shard) {
          read.shards = new BitSet();
          read.shards.set(read.shard);
          read.shards.set(shard);
          read.shard = SlotRouting.CROSS;
          hasSplitRead = true;
        }
      }
    }

    private void addBucket(int shard, char bucket) {
      if (buckets[shard] == null) {
        buckets[shard] = new ReplyBuffer();
      }
      buckets[shard].raw(new byte[] {(byte) (bucket >>> Byte.SIZE), (byte) bucket});
    }

    /** Whether a slot migration has separated the keys of a command such as SINTER. */
    private boolean hasIndivisibleRead(CommandSpec[] specs) {
      for (int i = 0; i < specs.length; i++) {
        if (reads.get(i).shards != null && specs[i].requestPolicy().isEmpty()) {
          return true;
        }
      }
      return false;
    }

    private void send(CommandBatch parsed, CommandSpec[] specs) {
      for (int i = 0; i < specs.length; i++) {
        Read read = reads.get(i);
        PendingCommand part = part(i, read.place.request().db());
        part.timing().start(startNs);
        if (read.shards == null) {
          part.route().setMayBypass(session.mayBypass(specs[i]));
          submitPlain(part, read);
        } else if (specs[i].isForAllKeys()) {
          new Scatter(core).scatterAllKeysCommand(session, part, specs[i], read.command.requests());
        } else {
          new Scatter(core).spread(part, session, read.preface, parsed, i, specs[i]);
        }
      }
      for (int shard = 0; shard < buckets.length; shard++) {
        if (buckets[shard] != null) {
          requestAge(shard);
        }
      }
      onAnswered();
    }

    private void requestAge(int shard) {
      ReplyBuffer request = core.request();
      request.array(3);
      request.bulk(ProxyCommands.VEDETTE);
      request.bulk(ProxyCommands.AGE);
      request.bulk(buckets[shard].bytes(), 0, buckets[shard].size());
      PendingCommand part = part(reads.size() + shard, reads.getFirst().place.request().db());
      // It follows the reads to a bypass, and stays behind any read that cannot use one.
      part.route().setMayBypass(true);
      part.submit(
          session.transaction.upstreamFor(core.shard(shard)),
          null,
          request.bytes(),
          0,
          request.size());
    }

    /**
     * @param index that of a read, or the number of reads plus that of a shard for its age
     */
    private PendingCommand part(int index, int db) {
      missing++;
      PendingCommand part = core.pool().take(session, Kind.READ);
      part.request().setDb(db);
      part.replyTo(this, index);
      return part;
    }

    /** A single split read has no cheaper way to run, so its reply is always kept. */
    @Override
    public boolean drops(long replyBytes) {
      hasDroppedReply |=
          reads.size() > 1
              && replyBytes >= MIN_DROPPED_BYTES
              && (bufferedBytes + replyBytes > MAX_BUFFERED_BYTES
                  || !session.socket.hasRoomFor(replyBytes));
      return hasDroppedReply;
    }

    @Override
    public void onPart(int index, byte[] bytes, int from, int to) {
      if (drops(to - from)) {
        onAnswered();
        return;
      }
      if (index < reads.size()) {
        reads.get(index).reply = Arrays.copyOfRange(bytes, from, to);
        bufferedBytes += to - from;
        session.setUnvalidatedBytes(bufferedBytes);
      } else if (bytes[from] == ':') {
        minAgeMicros = Math.min(minAgeMicros, ReplyBytes.numberOf(bytes, from));
      } else {
        errors[index - reads.size()] = Arrays.copyOfRange(bytes, from, to);
      }
      onAnswered();
    }

    private void onAnswered() {
      if (--missing > 0) {
        return;
      }
      session.setUnvalidatedBytes(0);
      boolean haveSlotsMoved = handovers != core.shards().handovers();
      if (hasDroppedReply && !haveSlotsMoved) {
        // The client's queue starts them in their order, and slows them down to the client's pace.
        for (Read read : reads) {
          read.place.route().setOrdered(true);
          if (read.shards != null) {
            read.shard = read.shards.nextSetBit(0);
            read.place.route().requireTransaction();
          }
          submitPlain(read.place, read);
        }
        return;
      }
      if (!haveSlotsMoved) {
        failReadsWithoutAge();
      }
      if (minAgeMicros < 0) {
        trackedSinceNs = OptionalLong.of(core.nowNs());
      }
      // Without a real conflict, reads must not become a transaction, which may wait for a disk.
      attempts -= minAgeMicros < 0 || isUnchangedSinceTracked() ? 1 : 0;
      if (isValid()) {
        reads.forEach(read -> read.place.answer(read.reply));
      } else if (!reads.isEmpty() && attempts < MAX_ATTEMPTS) {
        new Attempt().start();
      } else if (!reads.isEmpty()) {
        runAsTransaction();
      }
    }

    /** A master counts the start of its tracking as a change of every key. */
    private boolean isUnchangedSinceTracked() {
      return routing == core.routing()
          && trackedSinceNs.isPresent()
          && minAgeMicros >= (startNs - trackedSinceNs.getAsLong()) / 1_000;
    }

    /** Passes on the error of an unavailable shard, so that no attempt waits for it again. */
    private void failReadsWithoutAge() {
      for (int shard = 0; shard < errors.length; shard++) {
        if (errors[shard] instanceof byte[] error) {
          int failed = shard;
          List<Read> affected = reads.stream().filter(read -> read.uses(failed)).toList();
          reads.removeAll(affected);
          affected.forEach(read -> read.place.answer(error));
        }
      }
    }

    /** After a change of the topology, another copy may have reported an age. */
    private boolean isValid() {
      // Each of the two clocks rounds down.
      long elapsedMicros = (core.nowNs() - startNs) / 1_000 + 2;
      return routing == core.routing()
          && minAgeMicros > elapsedMicros + elapsedMicros * DRIFT_PERCENT / 100;
    }
  }
}
