package io.vedette.node.process;

import io.vedette.node.copy.CopyAssembly;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.store.keyspace.KeyspaceStats;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Lets other threads inspect the shard copies of a host. Thread-safe. */
public final class RunningCopies {
  /** A copy, which may be used only on its own thread. */
  public record RunningCopy(ShardCopyContext context, CopyAssembly assembly) {
    /** Counts key accesses and published messages, but not health checks or monitoring. */
    public long operations() {
      KeyspaceStats reads = context.keyspace().stats();
      long messages = calls("publish") + calls("spublish");
      return reads.hits() + reads.misses() + context.stats().changes() + messages;
    }

    private long calls(String command) {
      return context.stats().calls(context.commands().table().find(command));
    }

    /** Whether it has its lease or its link to the master, and neither loads nor saves data. */
    public boolean isSettled() {
      return !context.state().isLoading()
          && !assembly.snapshots().isOpen()
          && !assembly.snapshots().isBusyWithReplica()
          && assembly
              .replication()
              .master()
              .map(MasterView::isUp)
              .orElseGet(context.state()::mayAcknowledge);
    }
  }

  private static final long TIMEOUT_SECONDS = 30;

  private final List<RunningCopy> copies = new CopyOnWriteArrayList<>();

  void add(ShardCopyContext context, CopyAssembly assembly) {
    copies.add(new RunningCopy(context, assembly));
  }

  /** Applies a function to each copy on that copy's thread, and waits for the results. */
  public <T> List<T> query(Function<RunningCopy, T> function)
      throws ExecutionException, InterruptedException, TimeoutException {
    List<Future<T>> pending = new ArrayList<>();
    for (RunningCopy copy : copies) {
      pending.add(
          CompletableFuture.supplyAsync(
              () -> function.apply(copy), copy.context.settings().thread()));
    }
    List<T> results = new ArrayList<>();
    for (Future<T> result : pending) {
      results.add(result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
    return results;
  }
}
