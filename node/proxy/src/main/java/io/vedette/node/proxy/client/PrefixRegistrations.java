package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.node.proxy.upstream.queue.Requester;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a BCAST client's prefixes registered on the upstream connections that it uses. When the
 * client changes its connection to a shard, the old registration stays until the new one is
 * confirmed. No change is missed, so the client keeps its cache. Confined to its event loop.
 */
final class PrefixRegistrations {
  private static final long RETRY_DELAY_MS = 100;

  private enum Status {
    /** The request precedes the client's tracked reads, or invalidates them, on any socket. */
    STARTING,
    /** The request changes the options. Earlier reads rely on the previous registration. */
    UPDATING,
    CONFIRMED,
    FAILED
  }

  /** The latest request on a connection. */
  private static final class Attempt {
    final ClientTracking options;
    Status status;

    Attempt(ClientTracking options, Status status) {
      this.options = options;
      this.status = status;
    }
  }

  private final ProxyCore core;
  private final ProxySession session;
  private final Map<UpstreamConnection, Attempt> attempts = new LinkedHashMap<>();
  private ClientTracking options;

  PrefixRegistrations(ProxyCore core, ProxySession session) {
    this.core = core;
    this.session = session;
  }

  /** Registers new options, in order with the client's commands. Each shard replies once. */
  void start(ClientTracking updated, ReplyCollector replies) {
    options = updated;
    for (int i = 0; i < core.routing().shards(); i++) {
      register(session.sharedUpstream(core.shard(i)), session, false, replies);
    }
  }

  /** Called when the client starts to use a connection, which must have none of its reads. */
  void add(UpstreamConnection upstream) {
    Attempt latest = attempts.get(upstream);
    if (latest == null || latest.options != options) {
      register(upstream, false);
    } else {
      removeUnused(upstream.shard());
    }
  }

  /** Handles a handshake, before which the master may have lost the registration. */
  void onConnected(UpstreamConnection upstream) {
    Attempt latest = attempts.get(upstream);
    if (latest != null && latest.status == Status.STARTING) {
      upstream.markTracking();
    } else if (latest != null || isUsed(upstream)) {
      register(upstream, true);
    }
  }

  void remove(UpstreamConnection upstream) {
    if (attempts.remove(upstream) != null && !upstream.isRetired()) {
      submit(
          upstream,
          new PinnedRequester(core, upstream),
          ClientTracking.cancellation(session.info().id()),
          (_, _, _, _) -> {});
    }
  }

  void removeAll() {
    List.copyOf(attempts.keySet()).forEach(this::remove);
  }

  private boolean isUsed(UpstreamConnection upstream) {
    return session.sharedUpstream(upstream.shard()) == upstream
        || session.transaction.has(upstream);
  }

  private void removeUnused(ShardState shard) {
    Attempt current = attempts.get(session.sharedUpstream(shard));
    if (current != null && current.status == Status.CONFIRMED) {
      attempts.keySet().stream()
          .filter(each -> each.shard() == shard && !isUsed(each))
          .toList()
          .forEach(this::remove);
    }
  }

  private void register(UpstreamConnection upstream, boolean invalidates) {
    register(upstream, new PinnedRequester(core, upstream), invalidates, (_, _, _, _) -> {});
  }

  private void register(
      UpstreamConnection upstream,
      Requester requester,
      boolean invalidates,
      ReplyCollector replies) {
    Attempt previous = attempts.get(upstream);
    boolean flushes = invalidates || previous != null && previous.status == Status.FAILED;
    Attempt attempt =
        new Attempt(options, previous == null || flushes ? Status.STARTING : Status.UPDATING);
    attempts.put(upstream, attempt);
    upstream.markTracking();
    submit(
        upstream,
        requester,
        options.registration(flushes),
        (index, reply, from, to) -> {
          if (reply[from] == '-') {
            onFailed(upstream, attempt, flushes);
          } else {
            attempt.status = Status.CONFIRMED;
            removeUnused(upstream.shard());
          }
          replies.onPart(index, reply, from, to);
        });
  }

  private void onFailed(UpstreamConnection upstream, Attempt attempt, boolean owesInvalidation) {
    attempt.status = Status.FAILED;
    core.after(
        RETRY_DELAY_MS,
        () -> {
          if (attempts.get(upstream) == attempt && !upstream.isRetired()) {
            register(upstream, true);
          } else if (owesInvalidation && session.info().isTracking()) {
            core.trackers().invalidateAll(session);
          }
        });
  }

  /** Sends a request as a read, so that it is repeated after a refusal or a lost socket. */
  private void submit(
      UpstreamConnection upstream, Requester requester, byte[] request, ReplyCollector replies) {
    PendingCommand command = core.pool().take(requester, Kind.READ);
    command.replyTo(replies);
    command.request().setDb(session.db());
    command.submit(upstream, request, 0, request.length);
  }
}
