package io.vedette.http.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.http.WebRequest;
import io.vedette.http.WebResponse;
import io.vedette.http.WebRoutes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests the dashboard's routes and their access control. */
class DashboardTest {
  /** The limit for the total transfer size of the HTML, scripts and styles. */
  private static final int MAX_BYTES = 150_000;

  private final WebRoutes routes = new WebRoutes();

  DashboardTest() {
    Dashboard.register(
        routes,
        "proxy-1",
        new DashboardSource() {
          @Override
          public CompletionStage<String> stats(DashboardViewer viewer) {
            return CompletableFuture.completedFuture(DashboardViewer.of(viewer.text()).toString());
          }

          @Override
          public CompletionStage<String> slowCommands() {
            return CompletableFuture.completedFuture("[\"KEYS *\"]");
          }

          @Override
          public CompletionStage<WebResponse> resize(String name, String value) {
            return CompletableFuture.completedFuture(WebResponse.text(200, name + " " + value));
          }

          @Override
          public CompletionStage<WebResponse> handOver(String shard) {
            return CompletableFuture.completedFuture(WebResponse.text(200, shard + " moves"));
          }
        });
  }

  private WebResponse ask(String path, Optional<User> user) {
    return routes
        .ask(
            new WebRequest(
                path,
                Map.of("shard", "shard-0", "name", "replicas", "value", "3"),
                new byte[0],
                true,
                user))
        .toCompletableFuture()
        .join();
  }

  private static Optional<User> user(String... rules) throws AccessRuleException {
    return Optional.of(new Users().set("ada", List.of(rules)).user());
  }

  private static String text(WebResponse answer) {
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  @Test
  void readersSeeStatisticsButNoCommands() {
    assertThat(text(ask("/cluster.json", Optional.empty())))
        .contains("at=proxy-1", "user=,", "mayHandOver=false", "maySeeCommands=false");
    assertThat(ask("/slow.json", Optional.empty()).status()).isEqualTo(403);
    assertThat(ask("/handover", Optional.empty()).status()).isEqualTo(403);
    assertThat(ask("/resize", Optional.empty()).status()).isEqualTo(403);
    assertThat(ask("/login", Optional.empty()).status()).isEqualTo(401);
  }

  @Test
  void aclRulesLimitTheViewsAndActionsOfAUser() throws AccessRuleException {
    Optional<User> watcher = user("on", "nopass", "+slowlog|get");
    assertThat(text(ask("/cluster.json", watcher)))
        .contains("user=ada", "mayHandOver=false", "maySeeCommands=true");
    assertThat(text(ask("/slow.json", watcher))).contains("KEYS");
    assertThat(ask("/handover", watcher).status()).isEqualTo(403);
    assertThat(ask("/login", watcher).status()).isEqualTo(303);
    Optional<User> operator = user("on", "nopass", "~*", "&*", "+@all");
    assertThat(text(ask("/handover", operator))).isEqualTo("shard-0 moves\n");
    assertThat(text(ask("/resize", operator))).isEqualTo("replicas 3\n");
  }

  @Test
  void eachActionFollowsItsOwnPermission() throws AccessRuleException {
    assertThat(text(ask("/cluster.json", user("on", "nopass", "+sentinel|reshard"))))
        .contains("mayHandOver=false", "mayResize=true");
    assertThat(text(ask("/cluster.json", user("on", "nopass", "+sentinel|failover"))))
        .contains("mayHandOver=true", "mayResize=false");
  }

  @Test
  void aUserNameIsDecodedAsUtf8() throws AccessRuleException {
    String bytes = new String("zoë".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    User user = new Users().set(bytes, List.of("on", "nopass")).user();
    assertThat(text(ask("/cluster.json", Optional.of(user)))).contains("user=zoë,");
  }

  @Test
  void readsTheViewerThatRelease010Sends() {
    assertThat(DashboardViewer.of("proxy-1\nada\nyes\n").toString())
        .contains("user=ada", "mayHandOver=true", "untilMs=" + Long.MAX_VALUE);
  }

  @Test
  void thePageIsSmallAndLoadsNoExternalResources() {
    int bytes = 0;
    for (String path : List.of("/", "/page.css", "/page.js", "/draw.js", "/history.js")) {
      WebResponse answer = ask(path, Optional.empty());
      bytes += answer.body().length;
      assertThat(text(answer).replace("http://www.w3.org/2000/svg", "")).doesNotContain("//www");
      assertThat(answer.headers().get("Content-Security-Policy")).contains("default-src 'none'");
    }
    assertThat(bytes).isLessThan(MAX_BYTES);
  }
}
