package io.vedette.drill.workload;

import io.vedette.client.Reply;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Receipts;
import io.vedette.drill.check.Receipts.Write;
import io.vedette.drill.workload.ChaosConnection.Result;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/** Sends single-key writes or transfers between accounts, and verifies their {@link Receipts}. */
final class ReceiptClient implements ChaosClient {
  private static final int MAX_AMOUNT = 50;
  private static final int MIN_BATCH = 20;
  private static final int MAX_BATCH = 200;
  private static final String TRANSFER_SCRIPT =
      """
      redis.call('hincrby', KEYS[1], 'balance', '-' .. ARGV[2])
      redis.call('hincrby', KEYS[1], ARGV[1], 1)
      redis.call('hincrby', KEYS[2], 'balance', ARGV[2])
      return redis.call('hincrby', KEYS[2], ARGV[1], 1)
      """;

  private final ChaosWorkload workload;
  private final String name;
  private final ChaosKeys placement;
  private final List<String> keys;
  private final Random random;
  private final Findings findings;
  private final LongSupplier elapsedMs;
  private final Receipts receipts = new Receipts();
  private long sequence;

  ReceiptClient(
      ChaosWorkload workload,
      String name,
      ChaosKeys placement,
      List<String> keys,
      Random random,
      Findings findings,
      LongSupplier elapsedMs) {
    this.workload = workload;
    this.name = name;
    this.placement = placement;
    this.keys = keys;
    this.random = random;
    this.findings = findings;
    this.elapsedMs = elapsedMs;
  }

  @Override
  public ChaosWorkload workload() {
    return workload;
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public Optional<Outcome> step(ChaosConnection session) {
    List<Write> due = receipts.due(elapsedMs.getAsLong(), MAX_BATCH);
    if (due.size() >= MIN_BATCH) {
      audit(session, due);
    }
    if (receipts.isFull()) {
      return Optional.empty();
    }
    String id = name + "." + sequence++;
    List<String> pair = placement.pair(keys, random);
    List<String> written = workload == ChaosWorkload.SINGLE_KEY ? List.of(pair.getFirst()) : pair;
    Outcome outcome = write(session, id, pair.getFirst(), pair.getLast()).outcome();
    receipts.add(new Write(id, written, outcome, elapsedMs.getAsLong()));
    return Optional.of(outcome);
  }

  private Result write(ChaosConnection session, String id, String from, String to) {
    String amount = Integer.toString(1 + random.nextInt(MAX_AMOUNT));
    return switch (workload) {
      case SINGLE_KEY -> session.call("HINCRBY", from, id, "1");
      case SCRIPT_TRANSFER -> session.call("EVAL", TRANSFER_SCRIPT, "2", from, to, id, amount);
      case MULTI_TRANSFER ->
          session.transaction(
              List.of(
                  List.of("HINCRBY", from, Accounts.BALANCE, "-" + amount),
                  List.of("HINCRBY", from, id, "1"),
                  List.of("HINCRBY", to, Accounts.BALANCE, amount),
                  List.of("HINCRBY", to, id, "1")));
      case SNAPSHOT_READ, REPLICA_READ, JOB_MOVE, RENAME ->
          throw new IllegalStateException(workload + " writes no receipts");
    };
  }

  @Override
  public boolean verify(ChaosConnection session) {
    List<Write> batch = receipts.remaining(MAX_BATCH);
    while (!batch.isEmpty() && audit(session, batch)) {
      batch = receipts.remaining(MAX_BATCH);
    }
    return batch.isEmpty();
  }

  /** Reads, verifies and deletes the receipts. Returns false if they could not be read. */
  private boolean audit(ChaosConnection session, List<Write> writes) {
    Result read = session.pipeline(forEachReceipt("HGET", writes));
    if (!read.isConfirmed()) {
      return false;
    }
    Iterator<Reply> replies = read.reply().items().iterator();
    for (Write write : writes) {
      List<Long> counts = new ArrayList<>();
      write.keys().forEach(_ -> counts.add(number(replies.next())));
      write.verify(counts).ifPresent(findings::add);
      receipts.remove(write);
    }
    // If this fails, one batch of receipts stays in the hashes until the drill deletes its keys.
    session.pipeline(forEachReceipt("HDEL", writes));
    return true;
  }

  private static List<List<String>> forEachReceipt(String command, List<Write> writes) {
    List<List<String>> commands = new ArrayList<>();
    for (Write write : writes) {
      write.keys().forEach(key -> commands.add(List.of(command, key, write.id())));
    }
    return commands;
  }

  /** The value of a hash field; 0 if it is missing. */
  static long number(Reply reply) {
    return reply instanceof Reply.Nil ? 0 : Long.parseLong(reply.text());
  }
}
