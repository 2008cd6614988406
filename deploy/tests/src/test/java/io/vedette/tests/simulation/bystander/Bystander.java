package io.vedette.tests.simulation.bystander;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A client that repeats one command, and reports an error or a late reply that no impairment
 * excuses.
 */
final class Bystander {
  private static final long IDLE = -1;

  private final SimProcess host;
  private final Endpoint proxy;
  private final ShardObserver observer;
  private final List<String> command;
  private final Predicate<Impairment> isExcuse;
  private final Consumer<String> violations;
  private SimRespConnection connection;
  private long sentMs = IDLE;
  private int checkedReplies;

  Bystander(
      SimProcess host,
      Endpoint proxy,
      ShardObserver observer,
      List<String> command,
      Predicate<Impairment> isExcuse,
      Consumer<String> violations) {
    this.host = host;
    this.proxy = proxy;
    this.observer = observer;
    this.command = command;
    this.isExcuse = isExcuse;
    this.violations = violations;
  }

  boolean isIdle() {
    return sentMs == IDLE;
  }

  /** Returns how many commands have succeeded whose failure would have been a violation. */
  int checkedReplies() {
    return checkedReplies;
  }

  void sendIfIdle() {
    if (isIdle()) {
      if (connection == null || connection.isLost()) {
        connection = new SimRespConnection(host, proxy);
      }
      sentMs = host.scheduler().nowMs();
      connection.send(List.of(command), replies -> onReply(replies.getFirst()));
    }
  }

  /** A command that was sent during an impairment must also be answered soon after it. */
  void checkWait() {
    long waitStartMs = host.scheduler().nowMs() - Bystanders.MAX_WAIT_MS;
    if (!isIdle() && sentMs < waitStartMs && !isExcused(waitStartMs)) {
      report("has waited for " + (host.scheduler().nowMs() - sentMs) + " ms");
    }
  }

  private void onReply(Reply reply) {
    if (reply instanceof Reply.Failure error) {
      observer.observe();
      // Only a fault of the client's own link or of its proxy resets the connection.
      if (!connection.isReset() && !isExcused(sentMs)) {
        report("gets " + error.message());
      }
    } else {
      checkWait();
      checkedReplies += isExcused(sentMs) ? 0 : 1;
    }
    sentMs = IDLE;
  }

  private boolean isExcused(long sinceMs) {
    return observer.since(sinceMs - Bystanders.RECOVERY_MS).stream().anyMatch(isExcuse);
  }

  private void report(String problem) {
    violations.accept(
        String.format(
            Locale.ROOT,
            "at %d ms, %s through %s %s; %s on %s has the impairments %s",
            host.scheduler().nowMs(),
            String.join(" ", command),
            proxy.host(),
            problem,
            observer.shard().name(),
            observer.shard().master(),
            observer.since(sentMs - Bystanders.RECOVERY_MS)));
  }
}
