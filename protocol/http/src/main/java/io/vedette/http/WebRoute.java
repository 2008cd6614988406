package io.vedette.http;

import java.util.concurrent.CompletionStage;

/** Handles the HTTP requests for one path. */
@FunctionalInterface
public interface WebRoute {
  /**
   * Called on the HTTP port's thread, which must not wait: figures of other threads are asked for
   * there. What takes longer than {@link WebConnection#ANSWER_MS} is given up.
   */
  CompletionStage<WebResponse> answer(WebRequest request);
}
