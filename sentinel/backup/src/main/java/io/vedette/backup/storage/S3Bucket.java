package io.vedette.backup.storage;

import io.vedette.protocol.health.CertificateFailure;
import io.vedette.runtime.retry.Backoff;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs requests against one S3 bucket, retries them, and explains their failures. Thread-safe. */
final class S3Bucket {
  static final int SHORT_ATTEMPTS = 3;

  /** About five minutes of backoff. */
  static final int LONG_ATTEMPTS = 36;

  private static final Backoff BACKOFF = new Backoff(250, 10_000);
  private static final Set<Integer> RETRIED_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
  private static final Set<String> RETRIED_CODES =
      Set.of(
          "RequestTimeout",
          "InternalError",
          "SlowDown",
          "OperationAborted",
          "ConditionalRequestConflict",
          "IDPCommunicationError");
  private static final Pattern FULL =
      Pattern.compile("(?i)HTTP 507|quota ?exceeded|storage cap exceeded");

  /** One attempt, which may be repeated. */
  interface Request<T> {
    T send(S3Client client) throws IOException;
  }

  final String name;
  final S3Account account;
  private final S3Transport.Timeouts timeouts;
  private final int maxAttempts;
  private final Consumer<String> log;
  private S3Client client;

  /** An endpoint that has never answered is probably mistyped, so it gets no long retries. */
  private volatile boolean hasAnswered;

  /** Performs no I/O. */
  S3Bucket(
      String name,
      S3Account account,
      S3Transport.Timeouts timeouts,
      int maxAttempts,
      Consumer<String> log) {
    this.name = name;
    this.account = account;
    this.timeouts = timeouts;
    this.maxAttempts = maxAttempts;
    this.log = log;
  }

  S3Bucket withLongRetries(Consumer<String> retryLog) {
    return new S3Bucket(name, account, timeouts, LONG_ATTEMPTS, retryLog);
  }

  String location(String key) {
    return S3Storage.SCHEME + name + "/" + key;
  }

  private synchronized S3Client client() throws IOException {
    if (client == null) {
      client = account.client(new S3Transport(timeouts, account.trustedAuthorities()));
    }
    return client;
  }

  /**
   * Sends a request about an object.
   *
   * @throws NoSuchFileException if the object or the multipart upload does not exist
   */
  <T> T send(String key, Request<T> request) throws IOException {
    return send(key, request, maxAttempts);
  }

  /** Like {@link #send}, with long retries, for a request whose failure would waste much work. */
  <T> T sendWithLongRetries(String key, Request<T> request) throws IOException {
    return send(key, request, LONG_ATTEMPTS);
  }

  private <T> T send(String key, Request<T> request, int attempts) throws IOException {
    S3Client s3 = client();
    for (int attempt = 1; ; attempt++) {
      try {
        T result =
            ScopedValue.where(S3Transport.IS_FIRST_ATTEMPT, attempt == 1)
                .call(() -> request.send(s3));
        hasAnswered = true;
        return result;
      } catch (IOException | UncheckedIOException | SdkException | IllegalStateException e) {
        hasAnswered |= e instanceof AwsServiceException;
        IOException failure = explain(location(key), e);
        if (!isTransient(e) || attempt >= (hasAnswered ? attempts : SHORT_ATTEMPTS)) {
          throw failure;
        }
        backOff(attempt, failure);
      }
    }
  }

  private void backOff(int attempt, IOException failure) throws InterruptedIOException {
    long delayMs = BACKOFF.delayMs(attempt);
    if (attempt >= SHORT_ATTEMPTS) {
      log.accept("warning: retrying in " + delayMs / 1000 + " s: " + failure.getMessage());
    }
    try {
      Thread.sleep(delayMs);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was canceled: " + failure.getMessage());
    }
  }

  private static boolean isTransient(Throwable failure) {
    if (failure instanceof AwsServiceException reply) {
      return reply.isThrottlingException()
          || RETRIED_STATUSES.contains(reply.statusCode())
          || RETRIED_CODES.contains(codeOf(reply));
    }
    return failure instanceof IOException || failure != null && isTransient(failure.getCause());
  }

  private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
    return failure != null && (type.isInstance(failure) || isCausedBy(failure.getCause(), type));
  }

  private static String codeOf(AwsServiceException reply) {
    return reply.awsErrorDetails() == null
        ? ""
        : Objects.toString(reply.awsErrorDetails().errorCode(), "");
  }

  /** Quotes only a reply's code and message, because other fields repeat the credentials. */
  private static IOException explain(String location, Exception failure) {
    if (!(failure instanceof AwsServiceException reply)) {
      String reason =
          failure.getCause() instanceof UnknownHostException host
              ? "unknown host " + host.getMessage()
              : failure.getMessage();
      String fault = CertificateFailure.explain(failure, "server", "AWS_CA_BUNDLE").orElse("");
      if (!fault.isEmpty()) {
        return new IOException(location + ": the request failed: " + fault, failure);
      }
      String advice =
          isCausedBy(failure, CertificateException.class)
              ? " (check AWS_CA_BUNDLE and the server's certificate)"
              : isTransient(failure) ? " (check the network and AWS_ENDPOINT_URL)" : "";
      return new IOException(location + ": the request failed: " + reason + advice, failure);
    }
    String code = codeOf(reply);
    if (code.equals("NoSuchKey") || code.equals("NoSuchUpload")) {
      return new NoSuchFileException(location);
    }
    String advice =
        switch (code) {
          case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken" ->
              " (check the S3 credentials)";
          case "PermanentRedirect", "AuthorizationHeaderMalformed" -> " (check VEDETTE_S3_REGION)";
          case "NoSuchBucket" -> " (create the bucket first)";
          default ->
              reply.statusCode() / 100 == 3
                  ? " (check VEDETTE_S3_REGION and AWS_ENDPOINT_URL)"
                  : "";
        };
    String detail =
        code.isEmpty() ? "" : " " + code + ": " + reply.awsErrorDetails().errorMessage();
    String problem = "HTTP " + reply.statusCode() + detail;
    String message = location + ": " + problem + advice;
    return reply.statusCode() != 429 && FULL.matcher(problem).find()
        ? new StorageFullException(message, null)
        : new IOException(message);
  }
}
