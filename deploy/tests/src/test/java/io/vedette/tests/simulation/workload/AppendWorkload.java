package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Appends unique values to lists and reads the lists, by single commands, pipelines, MULTI, WATCH
 * and scripts. The final lists reveal the order of all writes.
 */
public final class AppendWorkload implements SimWorkload {
  public static final int KEYS = 14;
  private static final String READ = "-";

  /** A list with such a value is not copied to a coordinator, so its commands run on its shard. */
  private static final String PADDING = ".".repeat(4_200);

  private static final int LARGE_VALUE_INTERVAL = 100;

  /** A script with this many steps waits for so many replies that its commands are predicted. */
  private static final int MANY_STEPS = 14;

  /** Takes pairs of key and value. It accesses the keys whether they are declared or not. */
  private static final String SCRIPT =
      """
      local results = {}
      for i = 1, #ARGV, 2 do
        if ARGV[i + 1] == '-' then
          results[#results + 1] = redis.call('LRANGE', ARGV[i], 0, -1)
        else
          results[#results + 1] = redis.call('RPUSH', ARGV[i], ARGV[i + 1])
        end
      end
      return results
      """;

  /** Like {@link #SCRIPT}, but uses KEYS to skip the reads of missing keys. */
  private static final String LISTING_SCRIPT =
      SCRIPT.replace(
          "redis.call('LRANGE', ARGV[i], 0, -1)",
          "redis.call('KEYS', ARGV[i])[1] and redis.call('LRANGE', ARGV[i], 0, -1) or {}");

  private enum Form {
    COMMAND,
    MULTI,
    SCRIPT,
    SCRIPT_WITH_UNDECLARED_KEYS,
    SCRIPT_WITH_LISTING
  }

  /** An append of the value to the key, or a read of the key. */
  private record Step(String key, String value) {
    boolean isRead() {
      return value.equals(READ);
    }

    List<String> command() {
      return isRead() ? List.of("LRANGE", key, "0", "-1") : List.of("RPUSH", key, value);
    }
  }

  private final Scheduler scheduler;
  private final History history;
  private final boolean listsKeys;
  private final List<String> keys;
  private final List<ListTransaction> transactions = new ArrayList<>();

  /** All keys of each operation. A shard that it only reads may be its coordinator. */
  private final Map<SimOperation, List<String>> usedKeys = new IdentityHashMap<>();

  private int lastValue;

  /** With {@code listsKeys}, some scripts call KEYS and therefore lock every key of every shard. */
  public AppendWorkload(Scheduler scheduler, History history, boolean listsKeys) {
    this(scheduler, history, listsKeys, SimWorkload.keyNames("list", KEYS, scheduler.random()));
  }

  /** Creates the workload on the given keys, at least {@link #KEYS} of them. */
  public AppendWorkload(
      Scheduler scheduler, History history, boolean listsKeys, List<String> keys) {
    this.listsKeys = listsKeys;
    this.scheduler = scheduler;
    this.history = history;
    this.keys = keys;
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public void start(SimRespConnection connection, Runnable done) {
    int size = scheduler.random().nextInt(2, 5);
    switch (scheduler.random().nextInt(13)) {
      case 0, 1 -> send(connection, Form.COMMAND, steps(1, 60), Map.of(), done);
      case 2, 3, 4 -> send(connection, Form.MULTI, steps(size, 75), Map.of(), done);
      case 5 -> send(connection, Form.MULTI, steps(size, 0), Map.of(), done);
      case 6 -> send(connection, Form.SCRIPT, steps(size, 75), Map.of(), done);
      case 7 -> {
        Form form =
            listsKeys && size == 2 ? Form.SCRIPT_WITH_LISTING : Form.SCRIPT_WITH_UNDECLARED_KEYS;
        send(
            connection,
            form,
            steps(size == 4 && lastValue % 4 == 0 ? MANY_STEPS : size, 75),
            Map.of(),
            done);
      }
      case 8 -> pipeline(connection, steps(2 * size, 0), done);
      case 9 -> pipeline(connection, steps(size, 75), done);
      case 10 -> pipeline(connection, steps(3 * size, 60), done);
      default -> watch(connection, done);
    }
  }

  private void pipeline(SimRespConnection connection, List<Step> steps, Runnable done) {
    connection.sendTogether(() -> {
      SimOperation previous = null;
      for (Step step : steps) {
        Runnable ended = step == steps.getLast() ? done : () -> {};
        SimOperation operation = send(connection, Form.COMMAND, List.of(step), Map.of(), ended);
        operation.follow(previous);
        previous = operation;
      }
    });
  }

  /** Appends a value to one key with a single command. */
  public SimOperation append(SimRespConnection connection, String key) {
    return send(connection, Form.COMMAND, List.of(new Step(key, nextValue())), Map.of(), () -> {});
  }

  private String nextValue() {
    return "v" + ++lastValue + (lastValue % LARGE_VALUE_INTERVAL == 0 ? PADDING : "");
  }

  private List<Step> steps(int count, int appendPercent) {
    List<Step> steps = new ArrayList<>();
    for (String key : scheduler.pick(keys, count)) {
      steps.add(
          new Step(key, scheduler.random().nextInt(100) < appendPercent ? nextValue() : READ));
    }
    return steps;
  }

  /** If EXEC succeeds, the watched keys were unchanged, so their reads belong to the commit. */
  private void watch(SimRespConnection connection, Runnable done) {
    List<String> watched = scheduler.pick(keys, scheduler.random().nextInt(1, 3));
    List<List<String>> commands = new ArrayList<>();
    commands.add(SimRespConnection.command("WATCH " + String.join(" ", watched)));
    watched.forEach(key -> commands.add(new Step(key, READ).command()));
    connection.send(
        commands,
        replies -> {
          if (replies.stream().anyMatch(reply -> reply instanceof Reply.Failure)) {
            connection.send(List.of(List.of("UNWATCH")), _ -> done.run());
            return;
          }
          Map<String, List<String>> reads = new LinkedHashMap<>();
          for (int i = 0; i < watched.size(); i++) {
            reads.put(watched.get(i), SimRespConnection.texts(replies.get(i + 1)));
          }
          send(connection, Form.MULTI, steps(scheduler.random().nextInt(1, 3), 100), reads, done);
        });
  }

  private SimOperation send(
      SimRespConnection connection,
      Form form,
      List<Step> steps,
      Map<String, List<String>> watchedReads,
      Runnable done) {
    Map<String, String> appends = new LinkedHashMap<>();
    steps.stream().filter(step -> !step.isRead()).forEach(s -> appends.put(s.key, s.value));
    Map<String, Integer> lengths = new LinkedHashMap<>();
    Map<String, List<String>> reads = new LinkedHashMap<>();
    SimOperation operation =
        history.send(
            connection,
            commands(form, steps),
            List.copyOf(appends.keySet()),
            ended -> {
              if (ended.outcome() == SimOutcome.EXECUTED) {
                reads.putAll(watchedReads);
                Reply reply = ended.reply();
                List<Reply> results = form == Form.COMMAND ? List.of(reply) : reply.items();
                for (int i = 0; i < steps.size(); i++) {
                  if (steps.get(i).isRead()) {
                    reads.put(steps.get(i).key, SimRespConnection.texts(results.get(i)));
                  } else {
                    lengths.put(steps.get(i).key, Integer.parseInt(results.get(i).text()));
                  }
                }
              }
              done.run();
            });
    usedKeys.put(
        operation,
        Stream.concat(steps.stream().map(Step::key), watchedReads.keySet().stream()).toList());
    transactions.add(new ListTransaction(operation, appends, lengths, reads));
    return operation;
  }

  private List<List<String>> commands(Form form, List<Step> steps) {
    List<List<String>> plain = steps.stream().map(Step::command).toList();
    return switch (form) {
      case COMMAND -> plain;
      case MULTI -> SimRespConnection.transaction(plain);
      case SCRIPT -> List.of(eval(SCRIPT, steps, steps.size()));
      // A proxy remembers the scripts that use undeclared keys, so vary the script's text.
      case SCRIPT_WITH_UNDECLARED_KEYS ->
          List.of(eval(SCRIPT + "-- " + scheduler.random().nextInt(4), steps, 1));
      case SCRIPT_WITH_LISTING -> List.of(eval(LISTING_SCRIPT, steps, 1));
    };
  }

  private static List<String> eval(String script, List<Step> steps, int declaredKeys) {
    List<String> command = new ArrayList<>(List.of("EVAL", script, Integer.toString(declaredKeys)));
    steps.subList(0, declaredKeys).forEach(step -> command.add(step.key));
    steps.forEach(step -> command.addAll(List.of(step.key, step.value)));
    return command;
  }

  @Override
  public void check(Map<String, List<String>> lists, boolean isLossless) {
    Map<String, List<String>> own = new LinkedHashMap<>();
    keys.forEach(key -> own.put(key, lists.get(key)));
    new AppendChecker(transactions, own, this::mayBeTorn, history::report).check(isLossless);
  }

  private boolean mayBeTorn(ListTransaction transaction) {
    return history.mayBeTorn(
        usedKeys.get(transaction.operation()), transaction.operation().startUs());
  }

  @Override
  public void checkBackup(Map<String, List<String>> lists, boolean isLossless) {
    long latestStartUs = Long.MIN_VALUE;
    List<SimOperation> absent = new ArrayList<>();
    for (ListTransaction transaction : transactions) {
      SimOperation operation = transaction.operation();
      long present =
          transaction.appends().entrySet().stream()
              .filter(append -> lists.get(append.getKey()).contains(append.getValue()))
              .count();
      if (present > 0) {
        latestStartUs = Math.max(latestStartUs, operation.startUs());
        if (present < transaction.appends().size() && !mayBeTorn(transaction)) {
          history.report(SimViolation.Kind.TORN_TRANSACTION, "a backup has part of " + operation);
        }
      } else if (!transaction.appends().isEmpty() && operation.outcome() == SimOutcome.EXECUTED) {
        absent.add(operation);
      }
    }
    for (SimOperation operation : absent) {
      if (isLossless && operation.endUs() < latestStartUs) {
        history.report(
            SimViolation.Kind.LOST_WRITE, "a backup lacks " + operation + " but has a later write");
      }
    }
  }
}
