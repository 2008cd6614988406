package io.vedette.http.dashboard;

import io.vedette.auth.acl.User;
import io.vedette.http.WebRequest;
import io.vedette.http.WebResponse;
import io.vedette.http.WebRoutes;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.protocol.topology.DatabaseSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Registers the dashboard's HTTP routes (static files, JSON data and actions) and checks the ACL
 * permissions that they require.
 */
public final class Dashboard {
  private static final CommandSpec FAILOVER = CommandTable.standard().find("sentinel|failover");
  private static final CommandSpec RESHARD = CommandTable.standard().find("sentinel|reshard");

  /**
   * The security headers. They let the browser run and fetch only the dashboard's own files,
   * whatever text the data holds.
   */
  private static final Map<String, String> POLICY =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
              + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "Referrer-Policy",
          "no-referrer");

  private Dashboard() {}

  /**
   * Registers the dashboard's routes.
   *
   * @param at the name of this process
   */
  public static void register(WebRoutes routes, String at, DashboardSource source) {
    add(routes, "/", "index.html", "text/html; charset=utf-8");
    for (String script : new String[] {"page.js", "draw.js", "history.js"}) {
      add(routes, "/" + script, script, "text/javascript; charset=utf-8");
    }
    add(routes, "/page.css", "page.css", "text/css; charset=utf-8");
    routes
        .get(
            "/cluster.json",
            WebRoutes.Audience.READERS,
            request -> source.stats(viewer(at, request)).thenApply(Dashboard::json))
        .get(
            "/slow.json",
            WebRoutes.Audience.READERS,
            request ->
                maySeeKeys(request)
                    ? source.slowCommands().thenApply(Dashboard::json)
                    : refused("SLOWLOG GET"))
        .get("/login", WebRoutes.Audience.ALL, Dashboard::login)
        .post(
            "/resize",
            request -> {
              String name = request.parameters().getOrDefault("name", "");
              String value = request.parameters().getOrDefault("value", "");
              if (!DatabaseSize.NAMES.contains(name)) {
                return CompletableFuture.completedFuture(
                    WebResponse.text(400, "name must be one of " + DatabaseSize.NAMES));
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
    WebResponse answer = new WebResponse(200, type, read(file), POLICY);
    routes.get(path, WebRoutes.Audience.READERS, _ -> CompletableFuture.completedFuture(answer));
  }

  /** Returns the dashboard's style sheet, for HTML reports that should look the same. */
  public static String style() {
    return new String(read("page.css"), StandardCharsets.UTF_8);
  }

  private static byte[] read(String file) {
    try (InputStream in = Dashboard.class.getResourceAsStream(file)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static WebResponse json(String text) {
    return new WebResponse(
        200, "application/json; charset=utf-8", text.getBytes(StandardCharsets.UTF_8), POLICY);
  }

  /** Prompts for credentials. Reading may not require a login, but admin actions can. */
  private static CompletionStage<WebResponse> login(WebRequest request) {
    return CompletableFuture.completedFuture(
        request.user().isEmpty()
            ? WebResponse.unauthorized("log in as a database user")
            : WebResponse.text(303, "you are logged in").with("Location", "./"));
  }

  private static DashboardViewer viewer(String at, WebRequest request) {
    String until = request.parameters().getOrDefault("until", "");
    return new DashboardViewer(
        at,
        request.user().map(User::name).map(EscapedText::of).orElse(""),
        may(request, FAILOVER, "SENTINEL", "FAILOVER", ""),
        maySeeKeys(request),
        may(request, RESHARD, "SENTINEL", "RESHARD", ""),
        until.matches("\\d{1,18}") ? Long.parseLong(until) : Long.MAX_VALUE);
  }

  /** Whether the response may contain key names or the arguments of commands. */
  public static boolean maySeeKeys(WebRequest request) {
    return request.user().filter(User::maySeeKeys).isPresent();
  }

  private static boolean may(WebRequest request, CommandSpec spec, String... words) {
    CommandBatch batch = new CommandBatch();
    for (String word : words) {
      batch.add(word.getBytes(StandardCharsets.UTF_8));
    }
    batch.complete();
    return request
        .user()
        .filter(user -> user.isUnlimited() || user.denial(spec, batch, 0, 0) == null)
        .isPresent();
  }

  private static CompletionStage<WebResponse> refused(String command) {
    return CompletableFuture.completedFuture(
        WebResponse.text(403, "log in as a user with permission to run " + command));
  }
}
