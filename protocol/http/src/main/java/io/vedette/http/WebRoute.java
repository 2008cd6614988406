package io.vedette.http;

import java.util.concurrent.CompletionStage;

/** Handles the HTTP requests for one path. */
@FunctionalInterface
public interface WebRoute {
  /**
   * Handles a request. Called on the HTTP port's thread, which must not block, so statistics owned
   * by other threads must be fetched asynchronously. The request times out after {@link
   * WebConnection#ANSWER_MS}, unless the route has its own timeout.
   */
  CompletionStage<WebResponse> answer(WebRequest request);
}
