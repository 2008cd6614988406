package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends the clients' operations, records their results and collects the violations of a run. */
public final class History {
  /** An operation that the cluster answered with {@code -UNKNOWN} or {@code -UNBLOCKED}. */
  public record Indeterminate(String operation, long startMs, long endMs, String error) {}

  private final Scheduler scheduler;
  private final Function<String, String> shardOfKey;
  private final List<SimOperation> operations = new ArrayList<>();
  private final Map<SimViolation.Kind, SimViolation> violations = new LinkedHashMap<>();
  private final List<Indeterminate> indeterminate = new ArrayList<>();
  private int crossShardCommits;
  private BiPredicate<Collection<String>, Long> mayBeTorn = (_, _) -> false;

  public History(Scheduler scheduler, Function<String, String> shardOfKey) {
    this.scheduler = scheduler;
    this.shardOfKey = shardOfKey;
  }

  /**
   * Sends a pipeline whose last reply decides the outcome.
   *
   * @param writtenKeys the keys that the operation changes if it is executed
   */
  SimOperation send(
      SimRespConnection connection,
      List<List<String>> commands,
      List<String> writtenKeys,
      Consumer<SimOperation> callback) {
    SimOperation operation = new SimOperation(describe(commands), scheduler.nowUs());
    operations.add(operation);
    connection.send(
        commands,
        replies -> {
          Reply reply = replies.getLast();
          checkDeterminate(describe(commands), operation.startUs() / 1000, reply);
          Optional<SimOutcome> outcome = SimOutcome.of(reply);
          operation.complete(scheduler.nowUs(), outcome.orElse(SimOutcome.UNKNOWN), reply);
          if (outcome.isEmpty()) {
            report(SimViolation.Kind.UNEXPECTED_REPLY, operation + " got " + reply);
          } else if (outcome.get() == SimOutcome.EXECUTED
              && writtenKeys.stream().map(shardOfKey).distinct().count() > 1) {
            crossShardCommits++;
          }
          callback.accept(operation);
        });
    return operation;
  }

  private static String describe(List<List<String>> commands) {
    StringJoiner text = new StringJoiner("; ");
    for (List<String> command : commands) {
      boolean isScript = command.getFirst().equals("EVAL");
      text.add(
          isScript
              ? "EVAL script " + String.join(" ", command.subList(2, command.size()))
              : String.join(" ", command));
    }
    return text.toString();
  }

  /** Notes a reply that leaves the outcome open, unless the client lost its own connection. */
  void checkDeterminate(String operation, long startMs, Reply reply) {
    if (reply instanceof Reply.Failure error
        && SimOutcome.of(reply).equals(Optional.of(SimOutcome.UNKNOWN))
        && !error.message().equals(SimRespConnection.LOST)) {
      indeterminate.add(new Indeterminate(operation, startMs, scheduler.nowMs(), error.message()));
    }
  }

  public List<Indeterminate> indeterminate() {
    return indeterminate;
  }

  /** Exempts transactions from atomicity, by their keys and their start in microseconds. */
  public void allowTornTransactions(BiPredicate<Collection<String>, Long> isAllowed) {
    mayBeTorn = isAllowed;
  }

  boolean mayBeTorn(Collection<String> keys, long startUs) {
    return mayBeTorn.test(keys, startUs);
  }

  /** Records a violation. Only the first of each kind is kept, because one fault causes many. */
  public void report(SimViolation.Kind kind, String detail) {
    violations.putIfAbsent(kind, new SimViolation(kind, detail));
  }

  public List<SimViolation> violations() {
    return List.copyOf(violations.values());
  }

  public List<SimOperation> operations() {
    return operations;
  }

  /** How many acknowledged operations wrote to more than one shard. */
  public int crossShardCommits() {
    return crossShardCommits;
  }
}
