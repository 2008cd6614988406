package io.vedette.tests.simulation.site;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Clients that append a value to two lists at once, or move one between lists, on one site. */
final class SiteWorkload {
  private static final int CLIENTS = 2;
  private static final int MAX_PAUSE_US = 80_000;

  private final SimProcess clients;
  private final Scheduler scheduler;
  private final List<String> keys;
  private final Set<String> acknowledged = new TreeSet<>();
  private int lastValue;
  private int generation;
  private int inFlight;

  SiteWorkload(SimProcess clients, List<String> keys) {
    this.clients = clients;
    this.scheduler = clients.scheduler();
    this.keys = keys;
  }

  /** The values whose appends have succeeded. The caller may clear the set. */
  Set<String> acknowledged() {
    return acknowledged;
  }

  void start(SimSite site) {
    for (int i = 0; i < CLIENTS; i++) {
      Endpoint proxy = scheduler.pick(site.cluster().proxies()).address();
      next(proxy, new SimRespConnection(clients, proxy), generation);
    }
  }

  void stop() {
    generation++;
  }

  boolean isIdle() {
    return inFlight == 0;
  }

  private void next(Endpoint proxy, SimRespConnection previous, int started) {
    if (started != generation) {
      previous.close();
      return;
    }
    SimRespConnection connection =
        previous.isLost() ? new SimRespConnection(clients, proxy) : previous;
    List<String> pair = scheduler.pick(keys, 2);
    String value = "v" + ++lastValue;
    boolean isMove = scheduler.random().nextInt(3) == 0;
    inFlight++;
    connection.send(
        isMove
            ? List.of(List.of("LMOVE", pair.get(0), pair.get(1), "LEFT", "RIGHT"))
            : SimRespConnection.transaction(
                pair.stream().map(key -> List.of("RPUSH", key, value)).toList()),
        replies -> {
          inFlight--;
          if (replies.getLast() instanceof Reply.Many) {
            acknowledged.add(value);
          }
          clients.schedule(
              scheduler.random().nextInt(1, MAX_PAUSE_US), () -> next(proxy, connection, started));
        });
  }
}
