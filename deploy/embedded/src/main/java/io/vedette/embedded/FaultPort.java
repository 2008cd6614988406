package io.vedette.embedded;

import static io.vedette.cluster.ClusterException.require;

import io.vedette.cluster.ClusterException;
import io.vedette.http.WebPort;
import io.vedette.http.WebRequest;
import io.vedette.http.WebResponse;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The HTTP port on which {@code demo} injects faults. It belongs to no member, so it answers
 * whichever of them are down. A reply names the member, or is {@code ok} for the whole cluster.
 */
final class FaultPort {
  static final int DEFAULT_PORT = 8380;

  /** Exceeds the time for which a restart waits for its stop and then for its start. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final VedetteCluster cluster;
  private final boolean needsLogin;

  private FaultPort(VedetteCluster cluster, boolean needsLogin) {
    this.cluster = cluster;
    this.needsLogin = needsLogin;
  }

  /**
   * @param password the password that every request needs, even a local one; empty for none
   */
  static WebPort open(VedetteCluster cluster, List<String> bind, int port, String password) {
    FaultPort faults = new FaultPort(cluster, !password.isEmpty());
    WebRoutes routes = new WebRoutes();
    for (FaultAction action : FaultAction.values()) {
      routes.postForTools(
          action.path(),
          TIMEOUT,
          request ->
              CompletableFuture.supplyAsync(
                  () -> faults.answer(action, request), Thread::startVirtualThread));
    }
    WebUsers users =
        WebUsers.withPassword(
            new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    try {
      return WebPort.openPlain(bind, port, password.isEmpty(), users, routes);
    } catch (IOException e) {
      throw new ClusterException(
          "cannot listen on port " + port + "; choose another with --fault-port", e);
    }
  }

  private WebResponse answer(FaultAction action, WebRequest request) {
    if (needsLogin && request.user().isEmpty()) {
      return WebResponse.unauthorized("authentication required: log in with 'requirepass'");
    }
    try {
      require(request.body().length == 0, "put the parameters into the URL, not into the body");
      return WebResponse.text(200, run(action, new HashMap<>(request.parameters())));
    } catch (ClusterException e) {
      return WebResponse.text(400, e.getMessage());
    }
  }

  /** Removes each parameter that it uses, so that it can reject the others before it acts. */
  private String run(FaultAction action, Map<String, String> parameters) {
    Duration delay = action == FaultAction.DELAY ? parseDelay(parameters.remove("ms")) : null;
    String name = action == FaultAction.AWAIT_READY ? null : parameters.remove("member");
    String key = "master".equals(name) ? parameters.remove("key") : null;
    require(parameters.isEmpty(), action + " cannot use " + parameters.keySet() + " here");
    Optional<VedetteMember> member = Optional.ofNullable(name).map(it -> find(it, key));
    Consumer<Consumer<VedetteMember>> onMember =
        fault -> fault.accept(member.orElseThrow(() -> missingMember(action)));
    switch (action) {
      case CRASH -> onMember.accept(VedetteMember::crash);
      case ISOLATE -> onMember.accept(VedetteMember::isolate);
      case DELAY -> onMember.accept(it -> it.delay(delay));
      case RESTART -> onMember.accept(VedetteMember::restart);
      case DROP_NEXT_REPLY ->
          member.ifPresentOrElse(VedetteMember::dropNextReply, cluster::dropNextReply);
      case HEAL -> member.ifPresentOrElse(VedetteMember::heal, cluster::heal);
      case AWAIT_READY -> cluster.awaitReady();
    }
    return member.map(VedetteMember::name).orElse("ok");
  }

  private ClusterException missingMember(FaultAction action) {
    return new ClusterException(
        action + " needs a member; choose master, proxy or one of " + cluster.members());
  }

  private static Duration parseDelay(String ms) {
    require(ms != null && ms.matches("\\d{1,9}"), "delay needs 'ms', a number of milliseconds");
    return Duration.ofMillis(Long.parseLong(ms));
  }

  private VedetteMember find(String name, String key) {
    return switch (name) {
      case "master" -> cluster.masterOf(key == null ? "" : key);
      case "proxy" -> cluster.proxies().size() == 1 ? cluster.proxy() : cluster.advertisedProxy();
      default -> cluster.member(name);
    };
  }
}
