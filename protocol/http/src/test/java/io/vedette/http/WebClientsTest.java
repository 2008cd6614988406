package io.vedette.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the responses and access control of the HTTP port. */
class WebClientsTest {
  private static final String HERE = "127.0.0.1";
  private static final String THERE = "192.0.2.7";

  private final Users users = new Users();
  private final WebUsers known = new WebUsers(users);
  private final CompletableFuture<WebResponse> never = new CompletableFuture<>();
  private final CompletableFuture<List<String>> troubles =
      CompletableFuture.completedFuture(new ArrayList<>());
  private boolean isEnding;
  private final WebRoutes routes =
      new WebRoutes()
          .get("/well", WebRoutes.Audience.ALL, _ -> answer("yes"))
          .get("/who", WebRoutes.Audience.READERS, request -> answer(name(request)))
          .get("/ready", WebRoutes.Audience.ALL, WebHealth.ready(() -> isEnding, () -> troubles))
          .get("/never", WebRoutes.Audience.READERS, _ -> never)
          .post("/do", request -> answer(new String(request.body(), StandardCharsets.UTF_8)));
  private WebClients clients = new WebClients(routes, new WebAuthenticator(false, known));

  private static CompletableFuture<WebResponse> answer(String line) {
    return CompletableFuture.completedFuture(WebResponse.text(200, line));
  }

  private static String name(WebRequest request) {
    return request.user().map(User::name).orElse("nobody") + request.parameters();
  }

  private EmbeddedChannel connect(String from) {
    EmbeddedChannel channel =
        new EmbeddedChannel() {
          @Override
          protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(from, 5000);
          }
        };
    clients.accept(channel);
    channel.pipeline().fireChannelActive();
    return channel;
  }

  private static String ask(EmbeddedChannel client, String... lines) {
    client.writeInbound(
        Unpooled.copiedBuffer(String.join("\r\n", lines) + "\r\n\r\n", StandardCharsets.UTF_8));
    return answered(client);
  }

  private static String answered(EmbeddedChannel client) {
    client.runPendingTasks();
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = client.readOutbound(); part != null; part = client.readOutbound()) {
      text.append(part.toString(StandardCharsets.UTF_8));
      part.release();
    }
    return text.toString();
  }

  private static String login(String pair) {
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }

  private void user(String name, String... rules) throws AccessRuleException {
    Users changed = new Users();
    known.applyRemoteChanges(Map.of(name, changed.set(name, List.of(rules)).user().rules()));
  }

  @Test
  void aProcessWithoutRoutesIsNotReadyAndAsksForNoLogin() {
    clients = new WebClients(new WebRoutes(), new WebAuthenticator(false, known));
    assertThat(ask(connect(THERE), "GET /ready HTTP/1.1", "Host: db1")).startsWith("HTTP/1.1 503");
  }

  @Test
  void readsFromThisMachineNeedNoLogin() {
    EmbeddedChannel client = connect(HERE);
    assertThat(ask(client, "GET /who?a=1&a=2 HTTP/1.1", "Host: localhost:1"))
        .startsWith("HTTP/1.1 200 OK")
        .endsWith("default{a=2}\n");
    assertThat(ask(client, "HEAD /who HTTP/1.1", "Host: [::1]:1"))
        .contains("content-length: 10")
        .endsWith("\r\n\r\n");
    assertThat(client.isOpen()).isTrue();
  }

  @Test
  void remoteClientsMustLogInUnlessHttpOpenIsSet() throws AccessRuleException {
    EmbeddedChannel client = connect(THERE);
    assertThat(ask(client, "GET /well HTTP/1.1")).contains("200 OK");
    assertThat(ask(client, "GET /who HTTP/1.1")).contains("401").contains("http-open");
    assertThat(ask(client, "GET /nothing HTTP/1.1")).contains("401");
    user("ada", "on", ">secret");
    assertThat(ask(client, "GET /who HTTP/1.1", login("ada:secret"))).endsWith("ada{}\n");
    clients = new WebClients(routes, new WebAuthenticator(true, known));
    assertThat(ask(connect(THERE), "GET /who HTTP/1.1")).endsWith("nobody{}\n");
  }

  @Test
  void delaysTheReplyToAWrongPassword() {
    EmbeddedChannel client = connect(THERE);
    assertThat(ask(client, "GET /who HTTP/1.1", login("default:"))).isEmpty();
  }

  @Test
  void forwardedAndCrossSiteRequestsAreNotLocal() {
    EmbeddedChannel client = connect(HERE);
    assertThat(ask(client, "GET /who HTTP/1.1", "X-Forwarded-For: " + THERE)).contains("401");
    assertThat(ask(client, "GET /who HTTP/1.1", "Host: example.org")).contains("401");
    assertThat(ask(client, post("http://example.org"))).contains("403");
    assertThat(ask(client, post("http://127.0.0.1:80"))).endsWith("now\n");
  }

  private static String[] post(String origin) {
    return new String[] {
      "POST /do HTTP/1.1", "Host: 127.0.0.1:80", "Origin: " + origin, "Content-Length: 3", "", "now"
    };
  }

  @Test
  void invalidRequestsGetTheMatchingHttpError() {
    assertThat(ask(connect(HERE), "GET /nothing HTTP/1.1")).contains("404").contains("/who");
    assertThat(ask(connect(HERE), "POST /who HTTP/1.1")).contains("405").contains("GET, HEAD");
    EmbeddedChannel client = connect(HERE);
    assertThat(ask(client, "*1\r\n$4\r\nPING")).contains("400");
    assertThat(client.isOpen()).isFalse();
    client = connect(HERE);
    assertThat(ask(client, "GET /" + "x".repeat(WebClients.MAX_LINE_BYTES) + " HTTP/1.1"))
        .contains("400");
    assertThat(client.isOpen()).isFalse();
    String length = "Content-Length: " + (WebClients.MAX_BODY_BYTES + 1);
    assertThat(ask(connect(HERE), "POST /do HTTP/1.1", length)).contains("413");
  }

  @Test
  void readyReturns503WhenUnhealthyOrShuttingDown() {
    assertThat(ask(connect(THERE), "GET /ready HTTP/1.1")).contains("200").endsWith("ready\n");
    troubles.join().add("no data");
    assertThat(ask(connect(HERE), "GET /ready HTTP/1.1")).contains("503").contains("no data");
    assertThat(ask(connect(THERE), "GET /ready HTTP/1.1")).contains("503").endsWith("not ready\n");
    troubles.join().clear();
    isEnding = true;
    assertThat(ask(connect(HERE), "GET /ready HTTP/1.1"))
        .contains("503")
        .contains("the process is shutting down");
  }

  @Test
  void idleConnectionsAreClosedAtTheLimit() {
    EmbeddedChannel asking = connect(HERE);
    assertThat(ask(asking, "GET /never HTTP/1.1")).isEmpty();
    List<EmbeddedChannel> idle = new ArrayList<>();
    for (int i = 0; i < WebClients.MAX_CONNECTIONS; i++) {
      idle.add(connect(HERE));
    }
    assertThat(asking.isOpen()).isTrue();
    assertThat(idle.getFirst().isOpen()).isFalse();
    assertThat(idle.get(1).isOpen()).isTrue();
    never.complete(WebResponse.text(200, "at last"));
    assertThat(answered(asking)).endsWith("at last\n");
    asking.advanceTimeBy(WebConnection.STEP_MS, TimeUnit.MILLISECONDS);
    asking.runScheduledPendingTasks();
    assertThat(asking.isOpen()).isFalse();
  }
}
