package io.vedette.backup.storage;

import io.vedette.runtime.MonotonicClock;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Adds a write timeout to the SDK's HTTP client, which has timeouts only for connecting and
 * reading. Each exchange runs on a virtual thread, where an interrupt closes the socket.
 */
final class S3Transport implements SdkHttpClient {
  /** If bound, receives the number of bytes of the request's body that have been sent. */
  static final ScopedValue<LongConsumer> PROGRESS = ScopedValue.newInstance();

  /** Whether the request has not failed yet, and will be retried if it does. */
  static final ScopedValue<Boolean> IS_FIRST_ATTEMPT = ScopedValue.newInstance();

  /** A larger body may still be draining from the socket's buffer, where no progress shows. */
  private static final long MAX_SMALL_BODY_BYTES = 1 << 20;

  /**
   * How long an exchange may make no progress.
   *
   * @param earlyMs for the first attempt of a small request to a fast server
   */
  record Timeouts(int earlyMs, int maxMs) {
    /** A server that is always slow must not get every request twice. */
    long firstAttemptMs(long latencyMs) {
      return Math.clamp(2 * latencyMs, earlyMs, maxMs);
    }
  }

  private final SdkHttpClient http;
  private final Timeouts timeouts;

  /** The highest latency of a small request. It decays with each reply. */
  private final AtomicLong latencyMs = new AtomicLong();

  /**
   * Fails an exchange that makes no progress within its timeout.
   *
   * @param trust null for the JVM's default trust store
   */
  S3Transport(Timeouts timeouts, TrustManager[] trust) {
    Duration timeout = Duration.ofMillis(timeouts.maxMs);
    this.http =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(timeout)
            .socketTimeout(timeout)
            .tlsTrustManagersProvider(trust == null ? null : () -> trust)
            .build();
    this.timeouts = timeouts;
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    AtomicLong sentBytes = new AtomicLong();
    AtomicLong progressMs = new AtomicLong(MonotonicClock.nowMs());
    LongConsumer progress = PROGRESS.orElse(_ -> {});
    HttpExecuteRequest.Builder counted =
        HttpExecuteRequest.builder().request(request.httpRequest());
    request
        .contentStreamProvider()
        .ifPresent(body ->
            counted.contentStreamProvider(() ->
                new FilterInputStream(body.newStream()) {
                  @Override
                  public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = in.read(bytes, offset, length);
                    progressMs.set(MonotonicClock.nowMs());
                    progress.accept(sentBytes.addAndGet(Math.max(count, 0)));
                    return count;
                  }
                }));
    FutureTask<HttpExecuteResponse> exchange =
        new FutureTask<>(http.prepareRequest(counted.build()));
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        return isSmall(request.httpRequest())
            ? runSmall(exchange, progressMs)
            : run(exchange, progressMs, timeouts.maxMs);
      }

      @Override
      public void abort() {
        exchange.cancel(true);
      }
    };
  }

  /** A POST creates or completes a multipart upload, which may take long. */
  private static boolean isSmall(SdkHttpRequest request) {
    long bytes = request.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
    return request.method() != SdkHttpMethod.POST && bytes <= MAX_SMALL_BODY_BYTES;
  }

  private HttpExecuteResponse runSmall(
      FutureTask<HttpExecuteResponse> exchange, AtomicLong progressMs) throws IOException {
    long startMs = MonotonicClock.nowMs();
    long timeoutMs =
        IS_FIRST_ATTEMPT.orElse(false) ? timeouts.firstAttemptMs(latencyMs.get()) : timeouts.maxMs;
    HttpExecuteResponse response = run(exchange, progressMs, timeoutMs);
    latencyMs.accumulateAndGet(
        MonotonicClock.nowMs() - startMs, (old, last) -> Math.max(old * 15 / 16, last));
    return response;
  }

  private static HttpExecuteResponse run(
      FutureTask<HttpExecuteResponse> exchange, AtomicLong progressMs, long timeoutMs)
      throws IOException {
    Thread.startVirtualThread(exchange);
    try {
      while (true) {
        long beforeMs = progressMs.get();
        try {
          return exchange.get(beforeMs + timeoutMs - MonotonicClock.nowMs(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          if (progressMs.get() == beforeMs) {
            throw new SocketTimeoutException("no progress for " + timeoutMs + " ms");
          }
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was canceled");
    } finally {
      exchange.cancel(true);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
