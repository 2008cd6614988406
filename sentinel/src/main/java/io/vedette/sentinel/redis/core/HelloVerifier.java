package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks the addresses in hello messages before the sentinel connects and logs in to them. Any
 * client that may publish on a monitored server can forge such a message.
 */
final class HelloVerifier {
  private static final long REPORT_INTERVAL_MS = 60_000;

  private final SentinelContext context;
  private final MonitoredMaster master;
  private long nextReportMs = Long.MIN_VALUE;

  HelloVerifier(SentinelContext context, MonitoredMaster master) {
    this.context = context;
    this.master = master;
  }

  /** Returns whether a sentinel may run at this address, and reports it if not. */
  boolean admitPeer(Endpoint peer) {
    boolean isAllowed = context.settings.allowedPeers().allows(peer);
    if (!isAllowed) {
      report("sentinel " + peer + " is not in allowed-peers");
    }
    return isAllowed;
  }

  /**
   * Looks for a second source for the address of a master that is not a known server.
   *
   * @param confirmed receives the address as that source spells it, now, later or never
   */
  void confirmMaster(Endpoint claimed, PeerSentinel sender, Consumer<Endpoint> confirmed) {
    Optional<Endpoint> reported =
        master.servers().stream()
            .flatMap(server ->
                Stream.concat(
                    Stream.ofNullable(server.info.master()), server.info.replicas().stream()))
            .filter(endpoint -> context.names.areSame(endpoint, claimed))
            .findFirst();
    if (reported.isPresent()) {
      confirmed.accept(reported.get());
    } else if (context.settings.allowedPeers().listsWithPort(sender.endpoint)) {
      askMajority(List.of(sender), claimed, confirmed);
    } else if (master.servers().stream().allMatch(Instance::isDown)) {
      // The sender may be known only from its own messages, so it cannot decide alone.
      askMajority(
          master.peers.values().stream().filter(peer -> !peer.isDown()).toList(),
          claimed,
          confirmed);
    } else {
      report("no known server reports the master " + claimed);
    }
  }

  private void askMajority(
      List<PeerSentinel> peers, Endpoint claimed, Consumer<Endpoint> confirmed) {
    List<PeerSentinel> agreeing = new ArrayList<>();
    for (PeerSentinel peer : peers) {
      context.send(
          peer.link,
          reply -> {
            if (!claimed.equals(addressIn(reply))) {
              report("sentinel " + peer.endpoint + " does not report the master " + claimed);
              return;
            }
            agreeing.add(peer);
            if (agreeing.size() > peers.size() / 2) {
              confirmed.accept(claimed);
            }
          },
          "SENTINEL",
          "get-master-addr-by-name",
          master.name);
    }
  }

  private static Endpoint addressIn(Reply reply) {
    List<Reply> items = reply.items();
    return items.size() == 2 && items.get(0) instanceof Reply.Text(String host)
        ? ReplicationStatus.endpoint(host, items.get(1).text())
        : null;
  }

  private void report(String reason) {
    if (context.nowMs >= nextReportMs) {
      nextReportMs = context.nowMs + REPORT_INTERVAL_MS;
      context.warn(
          master, "-hello-refused", master.describe() + " " + reason.replaceAll("\\p{Cntrl}", "?"));
    }
  }
}
