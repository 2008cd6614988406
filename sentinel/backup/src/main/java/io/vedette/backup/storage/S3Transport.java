package io.vedette.backup.storage;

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
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Adds a write timeout to the SDK's HTTP client, which has timeouts only for connecting and
 * reading. Each exchange runs on a virtual thread, where an interrupt closes the socket.
 */
final class S3Transport implements SdkHttpClient {
  /** If bound, receives the number of bytes of the request's body that have been sent. */
  static final ScopedValue<LongConsumer> PROGRESS = ScopedValue.newInstance();

  private final SdkHttpClient http;
  private final int timeoutMs;

  /**
   * Fails an exchange that makes no progress for this long.
   *
   * @param trust null for the JVM's default trust store
   */
  S3Transport(int timeoutMs, TrustManager[] trust) {
    Duration timeout = Duration.ofMillis(timeoutMs);
    this.http =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(timeout)
            .socketTimeout(timeout)
            .tlsTrustManagersProvider(trust == null ? null : () -> trust)
            .build();
    this.timeoutMs = timeoutMs;
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    AtomicLong sentBytes = new AtomicLong();
    LongConsumer progress = PROGRESS.orElse(_ -> {});
    HttpExecuteRequest.Builder counted =
        HttpExecuteRequest.builder().request(request.httpRequest());
    request
        .contentStreamProvider()
        .ifPresent(
            body ->
                counted.contentStreamProvider(
                    () ->
                        new FilterInputStream(body.newStream()) {
                          @Override
                          public int read(byte[] bytes, int offset, int length) throws IOException {
                            int count = in.read(bytes, offset, length);
                            progress.accept(sentBytes.addAndGet(Math.max(count, 0)));
                            return count;
                          }
                        }));
    FutureTask<HttpExecuteResponse> exchange =
        new FutureTask<>(http.prepareRequest(counted.build()));
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        return run(exchange, sentBytes);
      }

      @Override
      public void abort() {
        exchange.cancel(true);
      }
    };
  }

  private HttpExecuteResponse run(FutureTask<HttpExecuteResponse> exchange, AtomicLong sentBytes)
      throws IOException {
    Thread.startVirtualThread(exchange);
    try {
      for (long before = 0; ; before = sentBytes.get()) {
        try {
          return exchange.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          if (sentBytes.get() == before) {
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
