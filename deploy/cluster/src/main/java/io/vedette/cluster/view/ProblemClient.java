package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterView.SentinelView;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.SiteStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fetches the list of problems from the sentinels, and adds what only this tool observes. Blocking.
 */
public final class ProblemClient {
  private static final int TIMEOUT_MS = 2_000;

  private ProblemClient() {}

  /** Returns the reasons why the cluster is not ready, including those that concern its site. */
  public static List<Problem> obstacles(ClusterView view, SiteStatus site) {
    return Stream.concat(view.obstacles().stream(), site.health().problems().stream()).toList();
  }

  /** Returns all problems, causes first. They include the {@link #obstacles}. */
  public static List<Problem> problems(ClusterView view, SiteStatus site) {
    List<Problem> diagnosed = diagnosis(view);
    List<Problem> observed =
        obstacles(view, site).stream().map(it -> classify(it, diagnosed)).toList();
    List<Problem> all = new ArrayList<>(observed);
    diagnosed.stream()
        .filter(
            it -> it.code() == ProblemCode.DISK_FAILED || observed.stream().noneMatch(it::isSameAs))
        .forEach(all::add);
    all.addAll(proxiesWithAnotherPassword(view));
    return Problem.ordered(all);
  }

  /**
   * A tool that logs in with the control secret would not notice that a proxy rejects the clients.
   * If the masters reject the password too, it is merely outdated.
   */
  private static List<Problem> proxiesWithAnotherPassword(ClusterView view) {
    ClientAccess access = view.inventory().access();
    if (access.logins().size() < 2) {
      return List.of();
    }
    ClientAccess asClient =
        new ClientAccess(List.of(access.logins().getLast()), access.encryption());
    Optional<Address> master =
        view.shards().stream()
            .map(ShardView::master)
            .filter(CopyInfo::isMaster)
            .map(CopyInfo::address)
            .findFirst();
    if (master.isEmpty() || !loginError(master.get(), asClient).isEmpty()) {
      return List.of();
    }
    return view.proxies().stream()
        .filter(it ->
            it.serves()
                && Refusal.parse(loginError(it.address(), asClient)).is(ErrorCode.WRONGPASS))
        .map(it -> view.nameAt(ProcessRole.PROXY, it.address()))
        .map(name ->
            ProblemCode.CONFIGURATION.of(
                name,
                name + " rejects the password that the nodes accept",
                "correct 'requirepass' in its configuration file, and restart it"))
        .toList();
  }

  private static String loginError(Address server, ClientAccess access) {
    try (RespClient _ = RespClient.connect(server, TIMEOUT_MS, access)) {
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Prefers the sentinel's diagnosis where it knows more. */
  private static Problem classify(Problem observed, List<Problem> diagnosed) {
    return diagnosed.stream()
        .filter(it ->
            it.sentence().equals(observed.sentence())
                || it.explains(observed)
                || it.code() == ProblemCode.DISK_FAILED && it.isSameAs(observed))
        .findAny()
        .orElse(observed);
  }

  /** Prefers a sentinel that has a quorum, because one that is cut off sees everything as down. */
  private static List<Problem> diagnosis(ClusterView view) {
    List<SentinelView> newestFirst =
        view.sentinels().stream()
            .filter(SentinelView::reachable)
            .sorted(Comparator.comparingLong(SentinelView::epoch).reversed())
            .toList();
    List<List<Problem>> answers =
        Parallel.each(newestFirst, it -> ask(it.address(), view.inventory().access())).stream()
            .flatMap(Optional::stream)
            .toList();
    return answers.stream()
        .filter(answer -> answer.stream().noneMatch(it -> it.code() == ProblemCode.NO_QUORUM))
        .findFirst()
        .or(() -> answers.stream().findFirst())
        .orElse(List.of());
  }

  private static Optional<List<Problem>> ask(Address sentinel, ClientAccess access) {
    try {
      Reply reply = RespClient.callOnce(sentinel, TIMEOUT_MS, access, "SENTINEL", "PROBLEMS");
      return reply instanceof Reply.Many list
          ? Optional.of(HealthReplies.problems(list))
          : Optional.empty();
    } catch (IOException _) {
      // Another sentinel may answer.
      return Optional.empty();
    }
  }
}
