package io.vedette.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the failures that a real server does not produce on demand. */
class S3StorageTest {
  private static final String STORE_PASSWORD = "password";
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;

  @AfterEach
  void stop() {
    if (server != null) {
      server.stop(0);
    }
  }

  private static BackupStorage storageAt(int port, int timeoutMs) {
    return storageAt(port, new S3Transport.Timeouts(timeoutMs, timeoutMs));
  }

  private static BackupStorage storageAt(int port, S3Transport.Timeouts timeouts) {
    return S3Storage.at(
        "s3://bucket/db",
        Map.of(
            "AWS_ENDPOINT_URL", "http://127.0.0.1:" + port,
            "AWS_ACCESS_KEY_ID", "key",
            "AWS_SECRET_ACCESS_KEY", "secret"),
        timeouts);
  }

  private BackupStorage storage(HttpHandler handler) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          int bytes = exchange.getRequestBody().readAllBytes().length;
          requests.add(exchange.getRequestMethod() + " " + bytes);
          handler.handle(exchange);
        });
    server.start();
    return storageAt(server.getAddress().getPort(), 60_000);
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
    exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
    exchange.close();
  }

  @Test
  void aTransientErrorIsRetriedWithTheWholeBody() throws IOException {
    storage(exchange -> reply(exchange, requests.size() == 1 ? 503 : 200, ""))
        .write("file", new byte[100_000]);
    assertThat(requests).containsExactly("PUT 100000", "PUT 100000");
  }

  @Test
  void aRejectionIsNotRetried() throws IOException {
    String error = "<Error><Code>AccessDenied</Code><Message>No</Message><Key>id</Key></Error>";
    BackupStorage storage = storage(exchange -> reply(exchange, 403, error));
    assertThatThrownBy(() -> storage.write("file", new byte[1]))
        .hasMessage("s3://bucket/db/file: HTTP 403 AccessDenied: No");
    assertThat(requests).hasSize(1);
  }

  @Test
  void anErrorInASuccessfulCompletionFailsAndAbortsTheUpload() throws IOException {
    String error = "<Error><Code>InvalidPart</Code></Error>";
    String created = "<Result><UploadId>1</UploadId></Result>";
    BackupStorage storage =
        storage(exchange -> reply(exchange, 200, requests.size() == 4 ? error : created));
    assertThatThrownBy(() -> storage.write("file", new byte[(int) S3Upload.MIN_PART_BYTES + 1]))
        .hasMessageContaining("InvalidPart");
    assertThat(requests).hasSize(5).contains("PUT 5242880", "PUT 1").endsWith("DELETE 0");
  }

  @Test
  void aServerThatNeverReadsTimesOut() throws IOException {
    try (ServerSocket hung = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      BackupStorage storage = storageAt(hung.getLocalPort(), 50);
      assertThatThrownBy(() -> storage.write("file", new byte[(int) S3Upload.MIN_PART_BYTES]))
          .hasMessageContainingAll("s3://bucket/db/file: the request failed", "AWS_ENDPOINT_URL");
    }
  }

  @Test
  void aListingFollowsAllPages() throws IOException {
    String first =
        "<R><IsTruncated>true</IsTruncated><NextContinuationToken>a+b</NextContinuationToken>"
            + "<Contents><Key>db/</Key></Contents><Contents><Key>db/z</Key><Size>7</Size></Contents></R>";
    String second = "<R><CommonPrefixes><Prefix>db/dir/</Prefix></CommonPrefixes></R>";
    BackupStorage storage =
        storage(exchange -> {
          String query = exchange.getRequestURI().getRawQuery();
          reply(exchange, 200, query.contains("continuation-token=a%2Bb") ? second : first);
        });
    assertThat(storage.sizes()).containsExactly(Map.entry("dir/", 0L), Map.entry("z", 7L));
  }

  @Test
  void aDownloadResumesAfterALostConnection() throws IOException {
    BackupStorage storage =
        storage(exchange -> {
          exchange.getResponseHeaders().add("ETag", "\"1\"");
          if ("bytes=3-".equals(exchange.getRequestHeaders().getFirst("Range"))) {
            reply(exchange, 206, "def");
            return;
          }
          exchange.sendResponseHeaders(200, 6);
          exchange.getResponseBody().write(new byte[] {'a', 'b', 'c'});
          exchange.getResponseBody().flush();
          throw new IOException("closes the connection");
        });
    assertThat(storage.read("file")).asString(StandardCharsets.US_ASCII).isEqualTo("abcdef");
  }

  @Test
  void allPartsButTheLastHaveOneSizeThatFitsTheExpectedFile() throws IOException {
    BackupStorage storage =
        storage(exchange -> reply(exchange, 200, "<R><UploadId>1</UploadId></R>"));
    try (BackupStorage.Upload upload = storage.create("file")) {
      upload.expectBytes(15_000_000_000L);
      upload.write(new byte[12_000_001]);
      upload.commit();
    }
    assertThat(requests)
        .filteredOn(request -> request.startsWith("PUT"))
        .containsExactly("PUT 6000000", "PUT 6000000", "PUT 1");
  }

  @Test
  void aRestoreWaitsOutAnOutageInTheMiddleOfADownload() throws IOException {
    List<String> log = new ArrayList<>();
    BackupStorage storage =
        storage(exchange -> {
          exchange.getResponseHeaders().add("ETag", "\"1\"");
          if (requests.size() == 1) {
            exchange.sendResponseHeaders(200, 6);
            exchange.getResponseBody().write(new byte[] {'a', 'b', 'c'});
            exchange.getResponseBody().flush();
            throw new IOException("closes the connection");
          }
          boolean isBusy = requests.size() <= S3Bucket.SHORT_ATTEMPTS;
          reply(
              exchange,
              isBusy ? 503 : 206,
              isBusy ? "<Error><Code>SlowDown</Code></Error>" : "def");
        });
    assertThat(storage.withLongRetries(log::add).read("file"))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("abcdef");
    assertThat(log).singleElement().asString().contains("retrying", "SlowDown");
  }

  @ParameterizedTest
  @CsvSource({"409, OperationAborted", "400, Throttling"})
  void aConflictAndThrottlingAreRetried(int status, String code) throws IOException {
    BackupStorage storage =
        storage(exchange -> {
          if (requests.size() == 1) {
            reply(exchange, status, "<Error><Code>" + code + "</Code></Error>");
          } else {
            reply(exchange, 200, "");
          }
        });
    storage.write("file", new byte[1]);
    assertThat(requests).hasSize(2);
  }

  @Test
  void anExhaustedQuotaIsRecognized() throws IOException {
    BackupStorage storage =
        storage(exchange -> reply(exchange, 403, "<Error><Code>QuotaExceeded</Code></Error>"));
    assertThatThrownBy(() -> storage.write("file", new byte[1]))
        .isInstanceOf(StorageFullException.class);
  }

  @Test
  void malformedLocationsAreRejected() {
    for (String location :
        List.of("s3://", "s3://key:secret@bucket/x", "s3://bucket/../x", "gs://b")) {
      assertThatThrownBy(() -> BackupStorage.at(location))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void onlyUploadsWithoutRecentActivityAreAborted() throws IOException {
    String old = "2020-01-01T00:00:00Z";
    String upload = "<Upload><Key>db/%1$s</Key><UploadId>%1$s</UploadId>%2$s</Upload>";
    String initiated = "<Initiated>" + old + "</Initiated>";
    String uploads =
        String.format(Locale.ROOT, upload, "own", initiated)
            + String.format(Locale.ROOT, upload, "active", initiated)
            + String.format(Locale.ROOT, upload, "undated", "")
            + String.format(Locale.ROOT, upload, "idle", initiated);
    List<String> aborted = new CopyOnWriteArrayList<>();
    BackupStorage storage =
        storage(exchange -> {
          String key = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
          String part = "<Part><LastModified>%s</LastModified></Part>";
          String body =
              switch (exchange.getRequestMethod() + " " + key) {
                case "POST own" -> "<UploadId>own</UploadId>";
                case "GET ", "GET bucket" -> uploads;
                case "GET active" ->
                    String.format(Locale.ROOT, part, old)
                        + String.format(Locale.ROOT, part, Instant.now());
                case "GET own", "GET idle" -> String.format(Locale.ROOT, part, old);
                default -> "";
              };
          if (exchange.getRequestMethod().equals("DELETE")) {
            aborted.add(key);
          }
          reply(exchange, 200, "<R>" + body + "</R>");
        });
    try (BackupStorage.Upload own = storage.create("own")) {
      own.write(new byte[(int) S3Upload.MIN_PART_BYTES + 1]);
      storage.discardUploads(_ -> true, Instant.parse(old).toEpochMilli() + 1);
      assertThat(aborted).containsExactly("idle");
    }
  }

  @Test
  void aReplyThatKeepsArrivingDoesNotTimeOut() throws IOException {
    storage(exchange -> {
      exchange.sendResponseHeaders(200, 0);
      for (int i = 0; i < 45; i++) {
        exchange.getResponseBody().write(' ');
        exchange.getResponseBody().flush();
        LockSupport.parkNanos(20_000_000);
      }
      exchange.getResponseBody().write("<R></R>".getBytes(StandardCharsets.US_ASCII));
      exchange.close();
    });
    assertThat(storageAt(server.getAddress().getPort(), 400).list()).isEmpty();
  }

  @Test
  void aMultipartUploadWaitsOutAnOutage() throws IOException {
    BackupStorage storage =
        storage(exchange -> {
          boolean isBusy = requests.size() > 1 && requests.size() <= 1 + S3Bucket.SHORT_ATTEMPTS;
          reply(
              exchange,
              isBusy ? 503 : 200,
              isBusy ? "<Error><Code>SlowDown</Code></Error>" : "<R><UploadId>1</UploadId></R>");
        });
    storage.write("file", new byte[(int) S3Upload.MIN_PART_BYTES + 1]);
    assertThat(requests).filteredOn("PUT 5242880"::equals).hasSize(S3Bucket.SHORT_ATTEMPTS + 1);
    assertThat(requests).doesNotContain("DELETE 0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUploadWithALostCompletionReplySucceedsOnlyIfTheSizeMatches(boolean isStored)
      throws IOException {
    int bytes = (int) S3Upload.MIN_PART_BYTES + 1;
    String listing =
        "<R><Contents><Key>db/file</Key><Size>" + (isStored ? bytes : 1) + "</Size></Contents></R>";
    BackupStorage storage =
        storage(exchange -> {
          switch (requests.size()) {
            case 1, 2, 3 -> reply(exchange, 200, "<R><UploadId>1</UploadId></R>");
            case 4 -> throw new IOException("closes the connection");
            case 5 -> reply(exchange, 404, "<Error><Code>NoSuchUpload</Code></Error>");
            default -> reply(exchange, 200, listing);
          }
        });
    Throwable failure = catchThrowable(() -> storage.write("file", new byte[bytes]));
    assertThat(failure == null).as("the upload succeeds: %s", failure).isEqualTo(isStored);
  }

  @Test
  void aPrivateCertificateIsTrustedOnlyWithItsBundle(@TempDir Path directory) throws Exception {
    Path store = directory.resolve("server.p12");
    Path bundle = directory.resolve("ca.pem");
    keytool(store, "-genkeypair", "-keyalg", "EC", "-dname", "CN=s3", "-ext", "san=ip:127.0.0.1");
    keytool(store, "-exportcert", "-rfc", "-file", bundle.toString());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(
        KeyStore.getInstance(store.toFile(), STORE_PASSWORD.toCharArray()),
        STORE_PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer https =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server = https;
    https.setHttpsConfigurator(new HttpsConfigurator(tls));
    https.createContext("/", exchange -> reply(exchange, 200, "data"));
    https.start();

    assertThat(storageWithBundle(bundle.toString()).read("file"))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("data");
    assertThatThrownBy(() -> storageWithBundle("").read("file"))
        .hasMessageContaining("check AWS_CA_BUNDLE");
    assertThatThrownBy(() -> storageWithBundle(store.toString()).read("file"))
        .hasMessageContaining("AWS_CA_BUNDLE must be a PEM file");
  }

  private BackupStorage storageWithBundle(String file) {
    return S3Storage.at(
        "s3://bucket/db",
        Map.of(
            "AWS_ENDPOINT_URL",
            "https://127.0.0.1:" + server.getAddress().getPort(),
            "AWS_CA_BUNDLE",
            file,
            "AWS_ACCESS_KEY_ID",
            "key",
            "AWS_SECRET_ACCESS_KEY",
            "secret"));
  }

  private static void keytool(Path store, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", STORE_PASSWORD));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
  }

  @Test
  void theServerSkipsTheNamesBeforeTheStartOfAListing() throws IOException {
    List<String> queries = new CopyOnWriteArrayList<>();
    storage(
            exchange -> {
              queries.add(exchange.getRequestURI().getQuery());
              reply(exchange, 200, "<R></R>");
            })
        .sizesAfter("m");
    assertThat(queries).singleElement().asString().contains("start-after=db/m");
  }

  @Test
  void aStalledSmallRequestIsRetriedEarly() throws IOException {
    storage(exchange -> {
      if (requests.size() > 1) {
        reply(exchange, 200, "");
      }
    });
    long startNs = System.nanoTime();
    storageAt(server.getAddress().getPort(), new S3Transport.Timeouts(500, 60_000))
        .write("file", new byte[1]);
    assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(Duration.ofSeconds(60));
  }

  @Test
  void aSlowServerRaisesTheTimeoutOfFirstAttempts() throws IOException {
    AtomicLong delayMs = new AtomicLong(600);
    storage(exchange -> {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMs.get()));
      reply(exchange, 200, "");
    });
    BackupStorage storage =
        storageAt(server.getAddress().getPort(), new S3Transport.Timeouts(50, 60_000));
    storage.write("file", new byte[1]);
    delayMs.set(100);
    storage.write("file", new byte[2]);
    assertThat(requests).containsOnlyOnce("PUT 2");
  }
}
