package io.vedette.backup.storage;

import com.github.davidmoten.aws.lw.client.internal.Clock;
import com.github.davidmoten.aws.lw.client.internal.auth.AwsSignatureVersion4;
import com.github.davidmoten.aws.lw.client.internal.util.Util;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Sends signed requests to one S3 bucket, with timeouts and bounded retries. Thread-safe.
 *
 * <p>The client library signs the requests and parses the replies. Its own transport is not used,
 * because it holds each body in memory twice and cannot time out a write.
 */
final class S3Bucket {
  static final int MAX_ATTEMPTS = 3;

  private static final long FIRST_BACKOFF_MS = 200;
  private static final int BUFFER_BYTES = 16 * 1024;
  private static final int MAX_REPLY_BYTES = 4 << 20;
  private static final Set<Integer> RETRIED_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
  private static final Set<String> RETRIED_CODES =
      Set.of("RequestTimeout", "InternalError", "SlowDown");

  /** A request for the object {@code key}, or for the bucket if the key is empty. */
  record Request(
      String method,
      String key,
      Map<String, String> query,
      Map<String, String> headers,
      S3Body body) {
    Request(String method, String key, Map<String, String> query, S3Body body) {
      this(method, key, query, Map.of(), body);
    }
  }

  /** A successful reply whose body has not been read. */
  record Download(InputStream body, long bytes, String etag) {}

  /** An error reply. */
  static final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    RejectedException(int status, String code, String message) {
      super(message);
      this.status = status;
      this.code = code;
    }

    String code() {
      return code;
    }
  }

  private interface ReplyReader<T> {
    T read(HttpURLConnection connection, AtomicLong progressBytes) throws IOException;
  }

  private final String name;
  private final S3Account account;
  private final int timeoutMs;

  /**
   * Performs no I/O.
   *
   * @param timeoutMs how long an attempt may make no progress
   */
  S3Bucket(String name, S3Account account, int timeoutMs) {
    this.name = name;
    this.account = account;
    this.timeoutMs = timeoutMs;
  }

  String location(String key) {
    return S3Storage.SCHEME + name + "/" + key;
  }

  /** Returns the reply's ETag, or null if it has none. */
  String send(Request request) throws IOException {
    return retry(
        request,
        (connection, progressBytes) -> {
          text(connection.getInputStream(), progressBytes);
          return connection.getHeaderField("ETag");
        });
  }

  /** Returns the reply's document. */
  XmlElement query(Request request) throws IOException {
    return retry(
        request,
        (connection, progressBytes) -> {
          String text = text(connection.getInputStream(), progressBytes);
          try {
            XmlElement document = XmlElement.parse(text.strip());
            // CompleteMultipartUpload reports its status before it knows the result.
            if (document.name().equals("Error")) {
              throw rejection(HttpURLConnection.HTTP_OK, text);
            }
            return document;
          } catch (XmlParseException e) {
            throw new IOException("the server is not an S3 server (check AWS_ENDPOINT_URL)", e);
          }
        });
  }

  Download download(Request request) throws IOException {
    return retry(
        request,
        (connection, _) ->
            new Download(
                connection.getInputStream(),
                connection.getContentLengthLong(),
                connection.getHeaderField("ETag")));
  }

  /** Returns the text of a child element; empty if there is none. */
  static String field(XmlElement parent, String name) {
    return parent.childrenWithName(name).stream().findFirst().map(XmlElement::content).orElse("");
  }

  private <T> T retry(Request request, ReplyReader<T> reader) throws IOException {
    S3Account.Keys keys = account.keys();
    URL url = url(request);
    String location = location(request.key());
    for (int attempt = 1; ; attempt++) {
      try {
        try {
          return attempt(request, url, keys, reader);
        } catch (RejectedException e) {
          if (e.code.equals("NoSuchKey")) {
            throw new NoSuchFileException(location);
          }
          boolean isTransient =
              RETRIED_STATUSES.contains(e.status) || RETRIED_CODES.contains(e.code);
          if (!isTransient || attempt == MAX_ATTEMPTS) {
            throw new RejectedException(e.status, e.code, location + ": " + e.getMessage());
          }
        } catch (IOException e) {
          if (attempt == MAX_ATTEMPTS) {
            String reason = e instanceof UnknownHostException ? "unknown host" : e.getMessage();
            throw new IOException(
                location + ": the request to " + url.getAuthority() + " failed: " + reason, e);
          }
        }
        Thread.sleep(FIRST_BACKOFF_MS * attempt * attempt);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(location + ": the request was canceled");
      }
    }
  }

  /**
   * Runs the exchange on a virtual thread, where an interrupt closes the socket. Nothing else ends
   * a blocked write, especially with TLS.
   */
  private <T> T attempt(Request request, URL url, S3Account.Keys keys, ReplyReader<T> reader)
      throws IOException, InterruptedException {
    AtomicLong progressBytes = new AtomicLong();
    FutureTask<T> exchange =
        new FutureTask<>(
            () -> reader.read(exchange(request, url, keys, progressBytes), progressBytes));
    Thread thread = Thread.startVirtualThread(exchange);
    try {
      for (long before = 0; ; before = progressBytes.get()) {
        try {
          return exchange.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          if (progressBytes.get() == before) {
            throw new SocketTimeoutException("no progress for " + timeoutMs + " ms");
          }
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } finally {
      thread.interrupt();
    }
  }

  private HttpURLConnection exchange(
      Request request, URL url, S3Account.Keys keys, AtomicLong progressBytes) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.openConnection();
    connection.setRequestMethod(request.method());
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(timeoutMs);
    connection.setReadTimeout(timeoutMs);
    signedHeaders(request, url, keys).forEach(connection::setRequestProperty);
    if (hasBody(request)) {
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(request.body().bytes());
      InputStream in = request.body().content().rewind();
      try (OutputStream out = connection.getOutputStream()) {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
          out.write(buffer, 0, length);
          progressBytes.addAndGet(length);
        }
      }
    }
    int status = connection.getResponseCode();
    if (status / 100 != 2) {
      throw rejection(status, text(connection.getErrorStream(), progressBytes));
    }
    return connection;
  }

  private static boolean hasBody(Request request) {
    return request.method().equals("PUT") || request.method().equals("POST");
  }

  private Map<String, String> signedHeaders(Request request, URL url, S3Account.Keys keys) {
    String hash = HexFormat.of().formatHex(request.body().sha256());
    Map<String, String> headers = new HashMap<>(request.headers());
    headers.put("x-amz-content-sha256", hash);
    if (hasBody(request)) {
      headers.put("content-type", "application/octet-stream");
      headers.put("content-md5", Base64.getEncoder().encodeToString(request.body().md5()));
    }
    if (!keys.sessionToken().isEmpty()) {
      headers.put("x-amz-security-token", keys.sessionToken());
    }
    // The signer also adds the date to the headers.
    String authorization =
        AwsSignatureVersion4.computeSignatureForAuthorizationHeader(
            url,
            request.method(),
            "s3",
            account.region(),
            Clock.DEFAULT,
            headers,
            request.query(),
            hash,
            keys.id(),
            keys.secret());
    headers.put("Authorization", authorization);
    return headers;
  }

  private URL url(Request request) throws IOException {
    String query =
        request.query().entrySet().stream()
            .map(pair -> pair.getKey() + "=" + Util.urlEncode(pair.getValue(), false))
            .collect(Collectors.joining("&"));
    String path = account.bucketUrl(name) + "/" + Util.urlEncode(request.key(), true);
    return URI.create(query.isEmpty() ? path : path + "?" + query).toURL();
  }

  /** Received bytes count as progress, because a slow CompleteMultipartUpload sends whitespace. */
  private static String text(InputStream body, AtomicLong progressBytes) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (body) {
      byte[] buffer = new byte[BUFFER_BYTES];
      int length;
      while (body != null && text.size() < MAX_REPLY_BYTES && (length = body.read(buffer)) > 0) {
        text.write(buffer, 0, length);
        progressBytes.addAndGet(length);
      }
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  /** Quotes only the code and the message, because other fields repeat the credentials. */
  private static RejectedException rejection(int status, String reply) {
    String code = "";
    String message = "";
    try {
      XmlElement error = XmlElement.parse(reply.strip());
      code = field(error, "Code");
      message = field(error, "Message");
    } catch (XmlParseException _) {
      // A load balancer may answer with any text.
    }
    String advice =
        switch (code) {
          case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken" ->
              " (check the S3 credentials)";
          case "PermanentRedirect", "AuthorizationHeaderMalformed" -> " (check AWS_REGION)";
          case "NoSuchBucket" -> " (create the bucket first)";
          default -> status / 100 == 3 ? " (check AWS_REGION and AWS_ENDPOINT_URL)" : "";
        };
    String detail = code.isEmpty() ? "" : " " + code + ": " + message;
    return new RejectedException(status, code, "HTTP " + status + detail + advice);
  }
}
