package io.vedette.http;

import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.runtime.process.Liveness;
import io.vedette.runtime.process.Watchdog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The liveness ({@code /health}) and readiness ({@code /ready}) endpoints, for supervisors and load
 * balancers.
 */
public final class WebHealth {
  /** The liveness endpoint. */
  public static final String PATH = "/health";

  /** The readiness endpoint. */
  public static final String READY_PATH = "/ready";

  /** The time for threads to respond: half the probe timeout in the Kubernetes manifests. */
  private static final int WAIT_TIMEOUT_MS = 2_000;

  private WebHealth() {}

  /**
   * Returns the liveness route. It succeeds if all threads respond or are busy with a long task.
   */
  public static WebRoute of(List<? extends Executor> threads) {
    Watchdog watchdog = Watchdog.ofMember();
    return _ -> {
      CompletableFuture<WebResponse> answer =
          Liveness.of(threads).thenApply(_ -> WebResponse.text(200, "alive"));
      BackgroundThreads.delayed(WAIT_TIMEOUT_MS)
          .execute(() -> {
            if (watchdog.areStalledThreadsBusy()) {
              answer.complete(WebResponse.text(200, "alive, but busy"));
            }
          });
      return answer;
    };
  }

  /**
   * Returns the readiness route.
   *
   * @param isEnding whether the process is shutting down, in which case {@code troubles} is not
   *     called
   * @param problemReasons the reasons why the process is not ready; empty if it is ready
   */
  public static WebRoute ready(
      BooleanSupplier isEnding, Supplier<? extends CompletionStage<List<String>>> problemReasons) {
    return request ->
        isEnding.getAsBoolean()
            ? CompletableFuture.completedFuture(
                answer(List.of("the process is shutting down"), request.isReader()))
            : problemReasons.get().thenApply(found -> answer(found, request.isReader()));
  }

  private static WebResponse answer(List<String> problemReasons, boolean includesDetails) {
    if (problemReasons.isEmpty()) {
      return WebResponse.text(200, "ready");
    }
    return WebResponse.text(
        503, "not ready" + (includesDetails ? ": " + String.join("; ", problemReasons) : ""));
  }
}
