package io.vedette.sentinel;

import io.vedette.protocol.control.KnownMember;
import io.vedette.protocol.control.ProcessLine;
import io.vedette.protocol.message.Role;
import io.vedette.protocol.page.PageQuestions;
import io.vedette.protocol.page.PageSource;
import io.vedette.protocol.page.PageViewer;
import io.vedette.protocol.page.WebPage;
import io.vedette.protocol.text.Json;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.web.WebAnswer;
import io.vedette.protocol.web.WebRoutes;
import io.vedette.protocol.wire.Questions;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.api.SizeSettings;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.page.ClusterFigures;
import io.vedette.sentinel.page.FailoverTrail;
import io.vedette.sentinel.page.NodeAnswers;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** What the page for people shows and does, wherever it is served. */
final class SentinelPage implements PageSource {
  private final SentinelControl control;
  private final SentinelConfig config;
  private final FailoverTrail trail;
  private final NodeAnswers use;
  private final NodeAnswers slowCommands;

  private SentinelPage(
      SentinelControl control, SentinelConfig config, FailoverTrail trail, Questions questions) {
    this.control = control;
    this.config = config;
    this.trail = trail;
    this.use = asking(PageQuestions.NODE_USE, questions);
    this.slowCommands = asking(PageQuestions.NODE_SLOW_COMMANDS, questions);
  }

  private static NodeAnswers asking(String subject, Questions questions) {
    return new NodeAnswers(node -> questions.ask(node, subject, ""), SentinelGuardian::monotonicMs);
  }

  /** Serves the page here, and answers processes that serve it elsewhere. */
  static void join(
      WebRoutes routes,
      SentinelControl control,
      SentinelConfig config,
      FailoverTrail trail,
      Questions questions) {
    SentinelPage page = new SentinelPage(control, config, trail, questions);
    WebPage.join(routes, config.name(), page);
    PageQuestions.answer(questions, page);
    ProcessLine.offer(questions, () -> SentinelRoutes.look(control, SentinelPage::processes));
  }

  /** Nodes that have copies are among them, however long they have been gone. */
  private static List<ProcessLine> processes(SentinelViews views) {
    Map<String, ProcessLine> all = new LinkedHashMap<>();
    for (ProcessView process : views.processes()) {
      String role = process.role().actorName();
      all.put(
          role + " " + process.name(),
          new ProcessLine(
              role, process.name(), process.control(), process.endpoint(), process.alive()));
    }
    String node = Role.NODE.actorName();
    views.topology().shards().stream()
        .flatMap(shard -> shard.copies().stream())
        .forEach(
            copy ->
                all.putIfAbsent(
                    node + " " + copy.node(),
                    new ProcessLine(node, copy.node(), copy.control(), copy.endpoint(), false)));
    return List.copyOf(all.values());
  }

  @Override
  public CompletionStage<String> figures(PageViewer viewer) {
    record Seen(Map<String, Object> figures, Map<String, Endpoint> nodes) {}
    Map<Endpoint, KnownMember> members = control.members();
    return SentinelRoutes.look(
            control, views -> new Seen(ClusterFigures.of(views, members), nodes(views)))
        .thenCompose(
            seen ->
                use.look(seen.nodes())
                    .thenApply(known -> Json.write(complete(viewer, seen.figures(), known))));
  }

  /** Control addresses of those that answer. */
  private static Map<String, Endpoint> nodes(SentinelViews views) {
    return views.processes().stream()
        .filter(process -> process.role() == Role.NODE && process.alive())
        .collect(Collectors.toMap(ProcessView::name, ProcessView::control, (one, _) -> one));
  }

  private Map<String, Object> complete(
      PageViewer viewer, Map<String, Object> figures, Map<String, Json.Written> known) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("database", config.database());
    json.put("from", config.name());
    json.put("at", viewer.at());
    json.put("user", viewer.user());
    json.put("mayHandOver", viewer.mayHandOver());
    json.put("maySeeCommands", viewer.maySeeCommands());
    json.put("nowMs", System.currentTimeMillis());
    json.putAll(figures);
    json.put("use", known);
    json.put("failovers", trail.latest().stream().map(SentinelPage::failover).toList());
    return json;
  }

  private static Map<String, Object> failover(FailoverTrail.Failover failover) {
    return Map.of(
        "title",
        failover.title(),
        "atMs",
        failover.atMs(),
        "steps",
        failover.steps().stream()
            .map(
                step -> Map.of("afterMs", step.afterMs(), "text", step.text(), "turn", step.turn()))
            .toList());
  }

  @Override
  public CompletionStage<String> slowCommands() {
    return SentinelRoutes.look(control, SentinelPage::nodes)
        .thenCompose(slowCommands::look)
        .thenApply(Json::write);
  }

  @Override
  public CompletionStage<WebAnswer> resize(String name, String value) {
    CompletableFuture<WebAnswer> answer = new CompletableFuture<>();
    new SizeSettings(control)
        .change(name, value, found -> answer.complete(PageQuestions.ofChange(found)));
    return answer;
  }

  @Override
  public CompletionStage<WebAnswer> handOver(String shard) {
    CompletableFuture<WebAnswer> answer = new CompletableFuture<>();
    control.failover(
        shard,
        found ->
            answer.complete(
                switch (found) {
                  case STARTED -> WebAnswer.text(200, "handover started");
                  case IN_PROGRESS -> WebAnswer.text(409, "a failover is already in progress");
                  case NO_GOOD_REPLICA -> WebAnswer.text(409, "no suitable replica to promote");
                  case UNKNOWN_SHARD -> WebAnswer.text(404, "no such shard");
                }));
    return answer;
  }
}
