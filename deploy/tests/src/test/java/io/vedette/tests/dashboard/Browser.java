package io.vedette.tests.dashboard;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.vedette.runtime.json.Json;
import io.vedette.tests.process.RealTools;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractStringAssert;

/** Controls one tab of headless Chromium through the DevTools protocol. */
final class Browser implements AutoCloseable {
  /** These flags also disable background network traffic. */
  private static final List<String> FLAGS =
      List.of(
          "--headless",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--no-proxy-server",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--remote-debugging-port=0");

  private final Process process;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<Integer, CompletableFuture<Config>> calls = new ConcurrentHashMap<>();
  private final List<String> scriptErrors = new CopyOnWriteArrayList<>();
  private volatile boolean isConfirming = true;
  private volatile String session;
  private WebSocket socket;
  private int lastId;

  private Browser(Process process) {
    this.process = process;
  }

  /** Starts a browser that trusts this certificate. Skips the test if there is no browser. */
  static Browser start(Path profile, Certificate trusted)
      throws IOException, GeneralSecurityException {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(trusted.getPublicKey().getEncoded());
    List<String> command = new ArrayList<>(List.of(find()));
    command.addAll(FLAGS);
    command.add("--user-data-dir=" + profile);
    command.add(
        "--ignore-certificate-errors-spki-list=" + Base64.getEncoder().encodeToString(hash));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox");
    }
    // Without a first window, the browser loads no start page.
    command.add("--no-startup-window");
    Browser browser =
        new Browser(
            new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    try {
      browser.attach(profile.resolve("DevToolsActivePort"));
      return browser;
    } catch (RuntimeException | AssertionError e) {
      browser.close();
      throw e;
    }
  }

  private static String find() {
    return RealTools.onPath("google-chrome")
        .or(() -> RealTools.onPath("chromium"))
        .orElseGet(() -> RealTools.skip("chromium is not installed (package chromium)"))
        .toString();
  }

  private void attach(Path portFile) {
    List<String> address =
        await()
            .atMost(WAIT_TIMEOUT)
            .ignoreExceptionsInstanceOf(IOException.class)
            .until(() -> Files.readAllLines(portFile), lines -> lines.size() == 2);
    URI uri = URI.create("ws://127.0.0.1:" + address.getFirst() + address.getLast());
    socket = result(http.newWebSocketBuilder().buildAsync(uri, new Messages()));
    String tab = call("Target.createTarget", Map.of("url", "about:blank")).getString("targetId");
    session =
        call("Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
            .getString("sessionId");
    call("Page.enable", Map.of());
    call("Runtime.enable", Map.of());
    call("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
  }

  /** Opens an address in a desktop window, and confirms its dialogs. */
  void visit(String address) {
    isConfirming = true;
    resize(1280, 1100, false);
    Config navigation = call("Page.navigate", Map.of("url", address));
    assertThat(navigation.hasPath("errorText")).as(navigation::toString).isFalse();
  }

  void usePhone() {
    resize(375, 740, true);
  }

  private void resize(int width, int height, boolean isMobile) {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", isMobile));
  }

  void cancelDialogs() {
    isConfirming = false;
  }

  /** Returns the value of a JavaScript expression as a string. */
  String evaluate(String expression) {
    Config reply = call("Runtime.evaluate", Map.of("expression", "String(" + expression + ")"));
    assertThat(reply.hasPath("exceptionDetails")).as(reply::toString).isFalse();
    return reply.getString("result.value").replace('\u00a0', ' ');
  }

  /** Returns an expression of {@code it} for each matching element that is visible, one a line. */
  String each(String selector, String expression) {
    return evaluate(
        "[...document.querySelectorAll("
            + Json.write(selector)
            + ")].filter(it => it.checkVisibility()).map(it => "
            + expression
            + ").join('\\n')");
  }

  String text(String selector) {
    return each(selector, "it.innerText");
  }

  void awaitEach(String selector, String expression, Consumer<AbstractStringAssert<?>> check) {
    await()
        .atMost(WAIT_TIMEOUT)
        .pollDelay(Duration.ZERO)
        .failFast(() -> assertThat(scriptErrors).isEmpty())
        .untilAsserted(() -> check.accept(assertThat(each(selector, expression))));
  }

  void awaitText(String selector, String... parts) {
    awaitEach(selector, "it.innerText", text -> text.contains(parts));
  }

  /** Moves the focus to the first matching element, once it is visible. */
  void focus(String selector) {
    awaitEach(selector, "it.tagName", AbstractStringAssert::isNotEmpty);
    evaluate("document.querySelector(" + Json.write(selector) + ").focus()");
  }

  /** Replaces the content of a field, and leaves the focus in it. */
  void type(String selector, String text) {
    focus(selector);
    evaluate("document.activeElement.select()");
    call("Input.insertText", Map.of("text", text));
  }

  void pressEnter() {
    for (String type : List.of("keyDown", "keyUp")) {
      call(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", "Enter", "windowsVirtualKeyCode", 13, "text", "\r"));
    }
  }

  /** Focuses a button or a summary, and presses Enter. */
  void activate(String selector) {
    focus(selector);
    pressEnter();
  }

  /** Returns and forgets the exceptions that the page has not caught. */
  List<String> takeScriptErrors() {
    List<String> errors = List.copyOf(scriptErrors);
    scriptErrors.clear();
    return errors;
  }

  private Config call(String method, Map<String, Object> parameters) {
    Config reply = result(send(method, parameters));
    assertThat(reply.hasPath("error")).as(() -> method + ": " + reply).isFalse();
    return reply.getConfig("result");
  }

  private synchronized CompletableFuture<Config> send(String method, Map<String, Object> params) {
    Map<String, Object> message =
        new HashMap<>(Map.of("id", ++lastId, "method", method, "params", params));
    if (session != null) {
      message.put("sessionId", session);
    }
    CompletableFuture<Config> reply = new CompletableFuture<>();
    calls.put(lastId, reply);
    result(socket.sendText(Json.write(message), true));
    return reply;
  }

  private static <T> T result(CompletableFuture<T> future) {
    return future.orTimeout(WAIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private final class Messages implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
      text.append(part);
      if (isLast) {
        ConfigParseOptions json = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON);
        onMessage(ConfigFactory.parseString(text.toString(), json));
        text.setLength(0);
      }
      from.request(1);
      return null;
    }

    private void onMessage(Config message) {
      if (message.hasPath("id")) {
        calls.remove(message.getInt("id")).complete(message);
      } else if (message.getString("method").equals("Runtime.exceptionThrown")) {
        scriptErrors.add(message.getConfig("params").toString());
      } else if (message.getString("method").equals("Page.javascriptDialogOpening")) {
        // The key press that has opened the dialog returns only after this answer.
        Thread.startVirtualThread(
            () -> send("Page.handleJavaScriptDialog", Map.of("accept", isConfirming)));
      }
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    result(process.onExit());
    http.shutdownNow();
  }
}
