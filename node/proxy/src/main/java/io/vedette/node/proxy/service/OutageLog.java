package io.vedette.node.proxy.service;

import io.vedette.control.message.Outage;
import java.util.Optional;
import java.util.function.Consumer;

/** Logs the start and the end of a proxy's outages, once each. Not thread-safe. */
public final class OutageLog {
  private final Consumer<String> log;

  /** The latest state of the outage whose start is logged; otherwise null. */
  private Outage open;

  public OutageLog(Consumer<String> log) {
    this.log = log;
  }

  /** Takes the ongoing outage of each heartbeat. */
  public void update(Optional<Outage> ongoing) {
    if (open != null && ongoing.filter(it -> it.startMs() == open.startMs()).isEmpty()) {
      log.accept("The outage has ended: " + open.symptom());
      open = null;
    }
    if (open == null) {
      ongoing.ifPresent(it -> log.accept("Clients are not served: " + it.symptom() + reason(it)));
    }
    open = ongoing.orElse(null);
  }

  private static String reason(Outage outage) {
    return (outage.shards().isEmpty() ? "" : ", for " + String.join(", ", outage.shards()))
        + (outage.error().isEmpty() ? "; no reply from a master" : "; " + outage.error());
  }
}
