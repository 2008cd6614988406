package io.vedette.http;

import io.vedette.runtime.process.Liveness;
import io.vedette.runtime.process.Watchdog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The liveness ({@code /health}) and readiness ({@code /ready}) endpoints, for supervisors and load
 * balancers.
 */
public final class WebHealth {
  /** Where every process answers. */
  public static final String PATH = "/health";

  /** Where it says whether clients should be sent to it. */
  public static final String READY_PATH = "/ready";

  /** For threads to answer; Kubernetes, as the manifests have it, waits for twice as long. */
  private static final int WAIT_TIMEOUT_MS = 2_000;

  private WebHealth() {}

  /** Answers once each of these threads has, which serve the clients, or is at long work. */
  public static WebRoute of(List<? extends Executor> threads) {
    return _ -> {
      CompletableFuture<WebResponse> answer =
          Liveness.of(threads).thenApply(_ -> WebResponse.text(200, "alive"));
      CompletableFuture.delayedExecutor(WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
          .execute(
              () -> {
                if (Watchdog.ofProcess().isAtWork()) {
                  answer.complete(WebResponse.text(200, "alive, but busy"));
                }
              });
      return answer;
    };
  }

  /**
   * Answers whether clients should be sent to the process.
   *
   * @param isEnding whether it is about to end, and has no troubles to tell any more
   * @param troubles why they should not; empty if they should
   */
  public static WebRoute ready(
      BooleanSupplier isEnding, Supplier<? extends CompletionStage<List<String>>> troubles) {
    return request ->
        isEnding.getAsBoolean()
            ? CompletableFuture.completedFuture(
                answer(List.of("the process is shutting down"), request.isReader()))
            : troubles.get().thenApply(found -> answer(found, request.isReader()));
  }

  private static WebResponse answer(List<String> troubles, boolean tells) {
    if (troubles.isEmpty()) {
      return WebResponse.text(200, "ready");
    }
    return WebResponse.text(503, "not ready" + (tells ? ": " + String.join("; ", troubles) : ""));
  }
}
