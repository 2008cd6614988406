package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Appends to lists and reads them on connections with {@code CLIENT READ-FROM replica}, in
 * pipelines and around cross-shard transactions. {@link SessionChecker} checks each connection's
 * history.
 */
public final class SessionWorkload implements SimWorkload {
  private static final int KEYS = 4;
  private static final int PIPELINES_PER_OPERATION = 3;
  private static final int MAX_PIPELINE = 8;

  /** It declares only the first key, so the proxy learns late that the script needs two shards. */
  private static final String SCRIPT =
      "redis.call('RPUSH', KEYS[1], ARGV[2]) return redis.call('RPUSH', ARGV[1], ARGV[2])";

  private record Session(SimRespConnection connection, int appendPercent, SessionChecker checker) {}

  private final Scheduler scheduler;
  private final History history;
  private final Supplier<SimRespConnection> connector;
  private final List<String> keys;
  private final Deque<Session> idle = new ArrayDeque<>();
  private final List<SessionChecker> checkers = new ArrayList<>();
  private int lastValue;

  /**
   * @param connector opens a connection to a proxy; the other workloads must read from masters
   */
  public SessionWorkload(
      Scheduler scheduler, History history, Supplier<SimRespConnection> connector) {
    this(scheduler, history, connector, SimWorkload.keyNames("session", KEYS, scheduler.random()));
  }

  public SessionWorkload(
      Scheduler scheduler,
      History history,
      Supplier<SimRespConnection> connector,
      List<String> keys) {
    this.scheduler = scheduler;
    this.history = history;
    this.connector = connector;
    this.keys = keys;
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public void start(SimRespConnection shared, Runnable done) {
    idle.removeIf(session -> session.connection.isLost());
    run(idle.isEmpty() ? open() : idle.remove(), PIPELINES_PER_OPERATION, done);
  }

  private Session open() {
    SimRespConnection connection = connector.get();
    connection.send(List.of(SimRespConnection.command("CLIENT READ-FROM replica")), _ -> {});
    checkers.add(new SessionChecker(history::report));
    return new Session(connection, scheduler.pick(List.of(0, 15, 30)), checkers.getLast());
  }

  private void run(Session session, int pipelines, Runnable done) {
    Runnable next = () -> run(session, pipelines - 1, done);
    if (pipelines == 0) {
      idle.add(session);
      done.run();
    } else if (scheduler.random().nextInt(200) < session.appendPercent) {
      sendTransaction(session, next);
    } else {
      sendPipeline(session, next);
    }
  }

  private void sendPipeline(Session session, Runnable done) {
    List<List<String>> commands = new ArrayList<>();
    for (int i = scheduler.random().nextInt(MAX_PIPELINE); i >= 0; i--) {
      String key = scheduler.pick(keys);
      commands.add(
          scheduler.random().nextInt(100) < session.appendPercent
              ? List.of("RPUSH", key, nextValue())
              : List.of("LRANGE", key, "0", "-1"));
    }
    session.connection.send(
        commands,
        replies -> {
          for (int i = 0; i < commands.size(); i++) {
            record(session, commands.get(i), replies.get(i));
          }
          done.run();
        });
  }

  private void record(Session session, List<String> command, Reply reply) {
    String key = command.get(1);
    if (!isExecuted(command, reply)) {
      return;
    }
    if (command.getFirst().equals("RPUSH")) {
      session.checker.onAppend(key, command.getLast(), false);
    } else {
      session.checker.onRead(key, SimRespConnection.texts(reply), scheduler.nowMs());
    }
  }

  private void sendTransaction(Session session, Runnable done) {
    List<String> pair = scheduler.pick(keys, 2);
    String value = nextValue();
    List<List<String>> commands =
        scheduler.random().nextBoolean()
            ? SimRespConnection.transaction(
                pair.stream().map(key -> List.of("RPUSH", key, value)).toList())
            : List.of(
                List.of(
                    "EVAL", SCRIPT + " -- " + value, "1", pair.getFirst(), pair.getLast(), value));
    session.connection.send(
        commands,
        replies -> {
          if (isExecuted(commands.getLast(), replies.getLast())) {
            pair.forEach(key -> session.checker.onAppend(key, value, true));
          }
          done.run();
        });
  }

  private boolean isExecuted(List<String> command, Reply reply) {
    if (SimOutcome.of(reply).isEmpty()) {
      history.report(SimViolation.Kind.UNEXPECTED_REPLY, command + " got " + reply);
    }
    return SimOutcome.of(reply).orElse(null) == SimOutcome.EXECUTED;
  }

  private String nextValue() {
    return "s" + ++lastValue;
  }

  @Override
  public void check(Map<String, List<String>> lists, boolean isLossless) {
    checkers.forEach(checker -> checker.check(lists, isLossless));
  }
}
