package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Pipelines that alternate between reading a list and appending to it. A failover can cut one
 * anywhere. Its commands must still run once and in order, and no read may see a later append.
 */
public final class PipelineWorkload implements SimWorkload {
  private static final String SCRIPT = "return redis.call('RPUSH', KEYS[1], ARGV[1])";

  private record Append(String key, String value, Reply reply) {}

  private final Scheduler scheduler;
  private final History history;
  private final boolean isExactlyOnce;
  private final List<String> keys;
  private final List<List<Append>> pipelines = new ArrayList<>();
  private int lastValue;

  public PipelineWorkload(Scheduler scheduler, History history, boolean isExactlyOnce) {
    this.scheduler = scheduler;
    this.history = history;
    this.isExactlyOnce = isExactlyOnce;
    this.keys = SimWorkload.keyNames("pipeline", 4, scheduler.random());
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public void start(SimRespConnection connection, Runnable done) {
    String key = scheduler.pick(keys);
    List<String> values = new ArrayList<>();
    List<List<String>> commands = new ArrayList<>();
    for (int left = scheduler.random().nextInt(1, 4); left > 0; left--) {
      String value = "p" + ++lastValue;
      values.add(value);
      commands.add(List.of("LRANGE", key, "-4", "-1"));
      commands.add(
          scheduler.random().nextInt(4) == 0
              ? List.of("EVAL", SCRIPT, "1", key, value)
              : List.of("RPUSH", key, value));
    }
    long startMs = scheduler.nowMs();
    connection.send(
        commands,
        replies -> {
          replies.forEach(reply -> history.checkDeterminate(commands.toString(), startMs, reply));
          checkReads(key, values, replies);
          done.run();
        });
  }

  private void checkReads(String key, List<String> values, List<Reply> replies) {
    List<Append> appends = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      appends.add(new Append(key, values.get(i), replies.get(2 * i + 1)));
    }
    pipelines.add(appends);
    for (int i = 0; i < values.size() && isExactlyOnce; i++) {
      List<String> seen = SimRespConnection.texts(replies.get(2 * i));
      for (Append later : appends.subList(i, appends.size())) {
        if (later.reply instanceof Reply.Number && seen.contains(later.value)) {
          history.report(SimViolation.Kind.NOT_SERIALIZABLE, "an earlier read saw " + later);
        }
      }
    }
  }

  @Override
  public void check(Map<String, List<String>> lists, boolean isLossless) {
    for (List<Append> pipeline : pipelines) {
      int previous = -1;
      for (Append append : pipeline) {
        List<String> list = lists.get(append.key);
        int index = list.indexOf(append.value);
        if (Collections.frequency(list, append.value) > 1) {
          history.report(SimViolation.Kind.DUPLICATED_WRITE, append.toString());
        } else if (index >= 0 && index < previous) {
          history.report(SimViolation.Kind.NOT_SERIALIZABLE, "out of order: " + pipeline);
        } else if (isLossless
            && append.reply instanceof Reply.Number(long length)
            && length != index + 1) {
          history.report(SimViolation.Kind.LOST_WRITE, append + " is at index " + index);
        }
        previous = Math.max(previous, index);
      }
    }
  }
}
