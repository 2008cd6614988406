package io.vedette.protocol.page;

import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.web.WebAnswer;
import io.vedette.protocol.wire.AnySentinel;
import io.vedette.protocol.wire.Questions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** How the page gets from a sentinel to the other processes. */
public final class PageQuestions implements PageSource {
  /** How a node is used; sentinels ask that. */
  public static final String NODE_USE = "node.use";

  /** What was slow there. */
  public static final String NODE_SLOW_COMMANDS = "node.slow";

  private static final String FIGURES = "page";
  private static final String SLOW_COMMANDS = "page.slow";
  private static final String HANDOVER = "page.handover";

  private final AnySentinel sentinel;

  private PageQuestions(AnySentinel sentinel) {
    this.sentinel = sentinel;
  }

  /** The page of a process that is no sentinel. */
  public static PageSource to(List<Endpoint> sentinels, Questions questions) {
    return new PageQuestions(new AnySentinel(questions, sentinels));
  }

  /** Answers the others, at a sentinel. Members are trusted to have judged who asks them. */
  public static void answer(Questions questions, PageSource source) {
    questions.answer(FIGURES, viewer -> source.figures(PageViewer.of(viewer)));
    questions.answer(SLOW_COMMANDS, _ -> source.slowCommands());
    questions.answer(
        HANDOVER,
        shard ->
            source
                .handOver(shard)
                .thenApply(
                    answer ->
                        answer.status() + " " + new String(answer.body(), StandardCharsets.UTF_8)));
  }

  @Override
  public CompletionStage<String> figures(PageViewer viewer) {
    return sentinel.ask(FIGURES, viewer.text());
  }

  @Override
  public CompletionStage<String> slowCommands() {
    return sentinel.ask(SLOW_COMMANDS, "");
  }

  @Override
  public CompletionStage<WebAnswer> resize(String name, String value) {
    return sentinel.ask(DatabaseSize.CHANGE, name + " " + value).thenApply(PageQuestions::ofChange);
  }

  /** What the page is told of an answer to {@link DatabaseSize#CHANGE}. */
  public static WebAnswer ofChange(String answer) {
    return answer.equals("OK")
        ? WebAnswer.text(200, "change started")
        : WebAnswer.text(409, answer.substring(answer.indexOf(' ') + 1));
  }

  @Override
  public CompletionStage<WebAnswer> handOver(String shard) {
    return sentinel
        .ask(HANDOVER, shard)
        .thenApply(
            answer -> {
              String[] word = answer.strip().split(" ", 2);
              return WebAnswer.text(Integer.parseInt(word[0]), word[1]);
            });
  }
}
