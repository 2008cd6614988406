package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.KeyPatterns;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.node.subsystem.transaction.workspace.ScanPage;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keyspace.table.ClusterCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Executes the commands of a transaction that list, count, flush or swap keys. Each shard that such
 * a command reads is locked as a whole until the transaction ends.
 */
final class AllKeysCommands {
  /** The number of pages that a script gets with the default COUNT. */
  private static final int EXACT_PAGES = 8;

  private static final int DEFAULT_COUNT = 10;
  private static final int COUNT_GROWTH_PER_PAGE = 8;

  /** Far below the 8,000 values that a script can pass to {@code unpack}. */
  private static final int MAX_GROWN_COUNT = 1_000;

  private final CommandDispatcher dispatcher;
  private final RandomGenerator random;
  private long scannedPages;

  AllKeysCommands(CommandDispatcher dispatcher, RandomGenerator random) {
    this.dispatcher = dispatcher;
    this.random = random;
  }

  void beginStep() {
    scannedPages = 0;
  }

  PendingReply submit(TransactionCommand command) {
    // Evict the local copies of other shards' keys: the coordinator would list them as its own
    // keys, and a flush makes them outdated.
    dispatcher.values.evictAll();
    if (command.spec().name().equals("scan")) {
      return command.call().isScripted() ? scan(command) : scanSeveralShards(command);
    }
    int slot =
        KeyPatterns.onlySlot(dispatcher.steps.topology().placement(), command.call().keyPattern());
    List<String> shards =
        slot == KeyPlacement.ANY_SLOT
            ? dispatcher.steps.shardsWithSlots()
            : List.of(shardOf(slot).name());
    shards.forEach(shard -> dispatcher.branches.of(shard).lockWholeShard());
    List<PendingReply> replies = shards.stream().map(shard -> submitTo(shard, command)).toList();
    return command.spec().name().equals("randomkey")
        ? chooseOne(replies)
        : new PendingReply(replies);
  }

  private Shard shardOf(int slot) {
    return dispatcher.steps.topology().shardOfSlot(slot).orElseThrow();
  }

  private PendingReply submitTo(String shard, TransactionCommand command) {
    Branch branch = dispatcher.branches.of(shard);
    branch.lockWholeShard();
    if (branch instanceof RemoteBranch remote) {
      dispatcher.discardPredictions(remote);
    }
    return dispatcher.submitTo(branch, command);
  }

  private PendingReply chooseOne(List<PendingReply> replies) {
    dispatcher.awaitAll();
    List<PendingReply> keys =
        replies.stream().filter(reply -> !CommandSplitter.isNull(reply.bytes())).toList();
    return keys.isEmpty() ? replies.getFirst() : keys.get(random.nextInt(keys.size()));
  }

  /** Continues on the next shard while fewer than COUNT keys are found, as the proxy does. */
  private PendingReply scanSeveralShards(TransactionCommand command) {
    PendingReply first = scan(command);
    if (first.bytes()[0] == '-') {
      return first;
    }
    long count = ScanOptions.parseWithType(command.toExecution(), 2).count();
    ScanPage page = ScanPage.of(first.bytes());
    while (page.cursor() != 0
        && ClusterCursor.inShard(page.cursor()) == 0
        && page.keyCount() < count) {
      List<byte[]> words = new ArrayList<>(command.call().words());
      words.set(1, RespArrayBuilder.bytes(Long.toString(page.cursor())));
      ScanPage next =
          ScanPage.of(
              scan(new TransactionCommand(
                      command.call().withArguments(words), command.spec(), List.of()))
                  .bytes());
      page = new ScanPage(next.cursor(), CommandSplitter.merge(List.of(page.keys(), next.keys())));
    }
    return PendingReply.of(page.toReply());
  }

  /** Scans one page of one shard. The cursors are those of a SCAN through the proxy. */
  private PendingReply scan(TransactionCommand command) {
    long cursor;
    try {
      cursor = ScanOptions.cursor(command.call().text(1));
    } catch (CommandError e) {
      return PendingReply.ofError(e.getMessage());
    }
    Topology topology = dispatcher.steps.topology();
    int counter = ClusterCursor.migrationCounter(topology);
    cursor = ClusterCursor.isOutdated(cursor, counter) ? 0 : cursor;
    int index = ClusterCursor.shard(cursor) % topology.shards().size();
    long inShard = ClusterCursor.inShard(cursor);
    int end = topology.shards().size();
    int slot =
        KeyPatterns.onlySlot(dispatcher.steps.topology().placement(), command.call().keyPattern());
    if (slot != KeyPlacement.ANY_SLOT) {
      int owner = topology.shards().indexOf(shardOf(slot));
      inShard = owner == index ? inShard : 0;
      index = owner;
      end = owner + 1;
    }
    List<byte[]> words = new ArrayList<>(command.call().words());
    words.set(1, RespArrayBuilder.bytes(Long.toUnsignedString(inShard)));
    // Larger pages save round trips. A script that sets COUNT may rely on it to bound its work.
    long count = Math.min(MAX_GROWN_COUNT, (++scannedPages - EXACT_PAGES) * COUNT_GROWTH_PER_PAGE);
    if (words.size() % 2 == 0 && count > DEFAULT_COUNT && !hasCount(command.call())) {
      words.add(RespArrayBuilder.bytes("COUNT"));
      words.add(RespArrayBuilder.bytes(Long.toString(count)));
    }
    PendingReply reply =
        submitTo(
            topology.shards().get(index).name(),
            new TransactionCommand(command.call().withArguments(words), command.spec(), List.of()));
    if (!reply.isComplete()) {
      dispatcher.awaitAll();
    }
    if (reply.bytes()[0] == '-') {
      return reply;
    }
    ScanPage page = ScanPage.of(reply.bytes());
    return PendingReply.of(
        new ScanPage(ClusterCursor.next(index, page.cursor(), end, counter), page.keys())
            .toReply());
  }

  private static boolean hasCount(Call scan) {
    for (int i = 2; i < scan.words().size(); i += 2) {
      if (scan.text(i).equalsIgnoreCase("COUNT")) {
        return true;
      }
    }
    return false;
  }
}
