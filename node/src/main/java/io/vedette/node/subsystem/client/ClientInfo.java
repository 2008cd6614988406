package io.vedette.node.subsystem.client;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.stats.StatsSink;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import java.util.Collection;
import java.util.function.ToLongFunction;

/** Reports the Clients section of INFO. */
final class ClientInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      connected_clients redis_connected_clients 1 Connected clients
      blocked_clients redis_blocked_clients 1 Clients waiting in a blocking command
      maxclients redis_config_maxclients 1 Value of maxclients
      maxclients redis_max_clients 1 Value of maxclients
      tracking_clients redis_tracking_clients 1 Clients with CLIENT TRACKING enabled
      pubsub_clients redis_pubsub_clients 1 Clients with Pub/Sub subscriptions
      """;

  private ClientInfo() {}

  static void report(StatsSink out, ShardCopyContext copy, BlockedClients blocked) {
    Collection<Session> sessions = copy.server().sessions();
    long waiting =
        sessions.stream().filter(session -> session.isBlocked() || session.isPostponed()).count();
    long replicas =
        sessions.stream().filter(session -> session.kind() == ClientKind.REPLICA).count();
    out.count("connected_clients", sessions.size() - replicas)
        .count("cluster_connections", 0)
        .count("maxclients", copy.policy().maxClients)
        .count("client_recent_max_input_buffer", maximum(sessions, Session::inputBytes))
        .count(
            "client_recent_max_output_buffer",
            maximum(sessions, session -> session.socket().outputBytes()))
        .count("blocked_clients", waiting + blocked.proxiedCount())
        .count(
            "tracking_clients",
            sessions.stream().filter(session -> session.tracker() != null).count())
        .count(
            "pubsub_clients",
            sessions.stream().filter(session -> session.kind() == ClientKind.PUBSUB).count())
        .count("watching_clients", sessions.stream().filter(each -> watched(each) > 0).count())
        .count("total_watched_keys", sessions.stream().mapToLong(ClientInfo::watched).sum())
        .count("clients_in_timeout_table", blocked.withDeadline())
        .count("total_blocking_keys", blocked.keys())
        .count("total_blocking_keys_on_nokey", blocked.unblockOnNoKeyCount());
  }

  private static long watched(Session session) {
    return session.watches().size();
  }

  private static long maximum(Collection<Session> sessions, ToLongFunction<Session> figure) {
    return sessions.stream().mapToLong(figure).max().orElse(0);
  }
}
