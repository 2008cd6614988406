package io.vedette.protocol.page;

import io.vedette.protocol.access.User;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.web.WebAnswer;
import io.vedette.protocol.web.WebRequest;
import io.vedette.protocol.web.WebRoutes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The page's own files, what it asks for, and who may have that. */
public final class WebPage {
  private static final CommandSpec FAILOVER = CommandTable.standard().find("sentinel|failover");
  private static final CommandSpec RESHARD = CommandTable.standard().find("sentinel|reshard");
  private static final CommandSpec SLOW_LOG = CommandTable.standard().find("slowlog|get");

  /** Nothing but the page's own files runs or is fetched, whatever text the figures hold. */
  private static final Map<String, String> POLICY =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
              + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "Referrer-Policy",
          "no-referrer");

  private WebPage() {}

  /**
   * Adds the page.
   *
   * @param at name of this process
   */
  public static void join(WebRoutes routes, String at, PageSource source) {
    add(routes, "/", "index.html", "text/html; charset=utf-8");
    for (String script : new String[] {"page.js", "draw.js"}) {
      add(routes, "/" + script, script, "text/javascript; charset=utf-8");
    }
    add(routes, "/page.css", "page.css", "text/css; charset=utf-8");
    routes
        .get(
            "/cluster.json",
            WebRoutes.Audience.READERS,
            request -> source.figures(viewer(at, request)).thenApply(WebPage::json))
        .get(
            "/slow.json",
            WebRoutes.Audience.READERS,
            request ->
                may(request, SLOW_LOG, "SLOWLOG", "GET")
                    ? source.slowCommands().thenApply(WebPage::json)
                    : refused("SLOWLOG GET"))
        .get("/login", WebRoutes.Audience.ALL, WebPage::login)
        .post(
            "/resize",
            request -> {
              String name = request.parameters().getOrDefault("name", "");
              String value = request.parameters().getOrDefault("value", "");
              if (!DatabaseSize.NAMES.contains(name)) {
                return CompletableFuture.completedFuture(
                    WebAnswer.text(400, "name must be one of " + DatabaseSize.NAMES));
              }
              return may(request, RESHARD, "SENTINEL", "RESHARD", value)
                  ? source.resize(name, value)
                  : refused("SENTINEL RESHARD");
            })
        .post(
            "/handover",
            request -> {
              String shard = request.parameters().getOrDefault("shard", "");
              return may(request, FAILOVER, "SENTINEL", "FAILOVER", shard)
                  ? source.handOver(shard)
                  : refused("SENTINEL FAILOVER");
            });
  }

  private static void add(WebRoutes routes, String path, String file, String type) {
    WebAnswer answer = new WebAnswer(200, type, read(file), POLICY);
    routes.get(path, WebRoutes.Audience.READERS, _ -> CompletableFuture.completedFuture(answer));
  }

  /** Its style, for other pages that shall look alike. */
  public static String style() {
    return new String(read("page.css"), StandardCharsets.UTF_8);
  }

  private static byte[] read(String file) {
    try (InputStream in = WebPage.class.getResourceAsStream(file)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static WebAnswer json(String text) {
    return new WebAnswer(
        200, "application/json; charset=utf-8", text.getBytes(StandardCharsets.UTF_8), POLICY);
  }

  /** Whoever may read need not log in, but may want to do more. */
  private static CompletionStage<WebAnswer> login(WebRequest request) {
    return CompletableFuture.completedFuture(
        request.user().isEmpty()
            ? WebAnswer.unauthorized("log in as a database user")
            : WebAnswer.text(303, "you are logged in").with("Location", "./"));
  }

  private static PageViewer viewer(String at, WebRequest request) {
    return new PageViewer(
        at,
        request.user().map(User::name).orElse(""),
        may(request, FAILOVER, "SENTINEL", "FAILOVER", ""),
        may(request, SLOW_LOG, "SLOWLOG", "GET"));
  }

  private static boolean may(WebRequest request, CommandSpec spec, String... words) {
    CommandBatch batch = new CommandBatch();
    for (String word : words) {
      batch.add(word.getBytes(StandardCharsets.UTF_8));
    }
    batch.complete();
    return request
        .user()
        .filter(user -> user.isUnlimited() || user.denial(spec, batch, 0) == null)
        .isPresent();
  }

  private static CompletionStage<WebAnswer> refused(String command) {
    return CompletableFuture.completedFuture(
        WebAnswer.text(403, "log in as a user with permission to run " + command));
  }
}
