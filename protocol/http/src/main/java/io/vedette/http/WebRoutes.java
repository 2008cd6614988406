package io.vedette.http;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/** Maps HTTP paths to handlers. Routes may be added at any time, from any thread. */
public final class WebRoutes {
  /** The clients that may access a route. */
  public enum Audience {
    /** Clients with read access: local clients, users, and anyone with {@code http-open yes}. */
    READERS,
    /** Readers other than web pages, which DNS rebinding can give this port's origin. */
    TOOLS,
    /** All clients, without authentication. */
    ALL
  }

  /**
   * A registered route.
   *
   * @param post whether it handles POST instead of GET and HEAD
   */
  record Subject(Audience audience, boolean post, long answerMs, WebRoute route) {}

  private final Map<String, Subject> byPath = new ConcurrentSkipListMap<>();

  /** Adds a route for GET and HEAD. */
  public WebRoutes get(String path, Audience audience, WebRoute route) {
    byPath.put(path, new Subject(audience, false, WebConnection.ANSWER_MS, route));
    return this;
  }

  /** Adds a POST route. Cross-origin requests to it are rejected. */
  public WebRoutes post(String path, WebRoute route) {
    byPath.put(path, new Subject(Audience.READERS, true, WebConnection.ANSWER_MS, route));
    return this;
  }

  /** Adds a POST route with its own timeout. Requests of any web page are rejected. */
  public WebRoutes postForTools(String path, Duration timeout, WebRoute route) {
    byPath.put(path, new Subject(Audience.TOOLS, true, timeout.toMillis(), route));
    return this;
  }

  /** Returns the route for a path; null if there is none. */
  Subject find(String path) {
    return byPath.get(path);
  }

  /** Dispatches a request that has already been authorized. */
  public CompletionStage<WebResponse> ask(WebRequest request) {
    return byPath.get(request.path()).route().answer(request);
  }

  /** Lists the known paths, for the reply to a request for an unknown one. */
  String listing() {
    return String.join(" ", new TreeMap<>(byPath).keySet());
  }
}
