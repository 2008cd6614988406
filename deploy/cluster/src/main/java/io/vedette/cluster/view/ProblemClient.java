package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCauses;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.status.ClusterDocument.CopyEntry;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import io.vedette.protocol.topology.SiteStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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

  /** Returns all problems, causes first. Each of the {@link #obstacles} is listed or explained. */
  public static List<Problem> problems(ClusterView view, SiteStatus site) {
    List<Problem> diagnosed = diagnosis(view);
    List<Problem> observed =
        obstacles(view, site).stream()
            .filter(it -> diagnosed.stream().noneMatch(other -> knowsMore(other, it)))
            .toList();
    List<Problem> all = new ArrayList<>(observed);
    diagnosed.stream().filter(it -> observed.stream().noneMatch(it::isSameAs)).forEach(all::add);
    all.addAll(proxiesWithAnotherPassword(view));
    return causes(view).link(all);
  }

  /** The diagnosis has a node's own report of its disk, with the error. */
  private static boolean knowsMore(Problem diagnosed, Problem observed) {
    return diagnosed.explains(observed)
        || diagnosed.code() == ProblemCode.DISK_FAILED && diagnosed.isSameAs(observed);
  }

  /** Prefers a sentinel that has a quorum, because one that is cut off sees everything as down. */
  private static List<Problem> diagnosis(ClusterView view) {
    return view.askSentinels("SENTINEL", "PROBLEMS").stream()
        .filter(Reply.Many.class::isInstance)
        .map(list ->
            list.items().stream().map(it -> DocumentReader.read(it, Problem.class)).toList())
        .min(
            Comparator.comparing(
                all -> all.stream().anyMatch(it -> it.code() == ProblemCode.NO_QUORUM)))
        .orElse(List.of());
  }

  private static ProblemCauses causes(ClusterView view) {
    return new ProblemCauses(
        view.document().shards().stream()
            .collect(
                Collectors.toMap(
                    ShardEntry::name, it -> it.copies().map(CopyEntry::node).toList())),
        names(view, ProcessRole.SENTINEL),
        names(view, ProcessRole.PROXY));
  }

  private static List<String> names(ClusterView view, ProcessRole role) {
    return view.inventory().members(role).stream().map(Entry::name).toList();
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
}
