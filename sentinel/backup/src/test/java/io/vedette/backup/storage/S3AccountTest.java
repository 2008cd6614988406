package io.vedette.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;

/** One mock on loopback plays S3, STS, and the metadata services of containers and instances. */
class S3AccountTest {
  private static final String CONTAINER_URI = "aws.containerCredentialsFullUri";
  private static final String CONTAINER_HOST = "aws.containerServiceEndpoint";
  private static final String INSTANCE_URI = "aws.ec2MetadataServiceEndpoint";
  private static final String EXPIRY = "2200-01-01T00:00:00Z";

  private final Map<String, String> environment = new HashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<HttpExchange> s3Requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  @TempDir private Path directory;

  /** Every metadata address that the SDK could use, even by mistake, points to the mock. */
  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    System.setProperty(CONTAINER_URI, url + "/container");
    System.setProperty(CONTAINER_HOST, url);
    System.setProperty(INSTANCE_URI, url);
    environment.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", url);
    environment.put("AWS_ENDPOINT_URL", url);
  }

  @AfterEach
  void stop() {
    server.stop(0);
    System.clearProperty(CONTAINER_URI);
    System.clearProperty(CONTAINER_HOST);
    System.clearProperty(INSTANCE_URI);
    System.clearProperty("aws.defaultsMode");
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
    String path = exchange.getRequestURI().getPath();
    requests.add(path);
    String reply =
        switch (path) {
          case "/container" -> roleKeys("container-key");
          case "/latest/api/token" -> "session";
          case "/latest/meta-data/iam/security-credentials/" -> "role";
          case "/latest/meta-data/iam/security-credentials/role" -> roleKeys("instance-key");
          case "/" ->
              assumedRole(body.contains("WebIdentityToken=pod-token") ? "web-key" : "wrong");
          default -> {
            s3Requests.add(exchange);
            yield "<R><UploadId>1</UploadId></R>";
          }
        };
    exchange.sendResponseHeaders(200, reply.length());
    exchange.getResponseBody().write(reply.getBytes(StandardCharsets.US_ASCII));
    exchange.close();
  }

  private static String roleKeys(String id) {
    return String.format(
            Locale.ROOT,
            "{'AccessKeyId':'%s','SecretAccessKey':'s','Token':'t','Expiration':'%s'}",
            id,
            EXPIRY)
        .replace('\'', '"');
  }

  private static String assumedRole(String id) {
    return String.format(
        Locale.ROOT,
        "<R><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>%s</AccessKeyId>"
            + "<SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>%s</Expiration>"
            + "</Credentials><AssumedRoleUser><Arn>arn:aws:sts::1:assumed-role/r/s</Arn></AssumedRoleUser></AssumeRoleWithWebIdentityResult></R>",
        id,
        EXPIRY);
  }

  private BackupStorage storage() {
    return S3Storage.at("s3://bucket/db", environment);
  }

  private String signature(BackupStorage storage) throws IOException {
    storage.delete("file");
    return s3Requests.getLast().getRequestHeaders().getFirst("Authorization");
  }

  private void useKeys() {
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret"));
  }

  @Test
  void noMetadataServiceIsAskedUnlessTheOperatorNamesIt() throws IOException {
    System.setProperty("aws.defaultsMode", "auto");
    assertThatThrownBy(storage()::list).hasMessageContaining("no S3 credentials");
    Path file = directory.resolve("credentials");
    Files.writeString(file, "[default]\nrole_arn=r\ncredential_source=Ec2InstanceMetadata\n");
    environment.put("AWS_SHARED_CREDENTIALS_FILE", file.toString());
    assertThatThrownBy(storage()::list).hasMessageContaining("no S3 credentials");
    useKeys();
    assertThat(signature(storage())).contains("/us-east-1/s3/");
    assertThat(requests).containsExactly("/bucket/db/file");
  }

  @Test
  void containerAndInstanceRolesSignTheRequests() throws IOException {
    for (String role : List.of("container", "instance")) {
      environment.put("VEDETTE_S3_ROLE", role);
      assertThat(signature(storage())).contains("Credential=" + role + "-key/");
    }
    environment.put("VEDETTE_S3_ROLE", "yes");
    assertThatThrownBy(storage()::list).hasMessageContaining("must be container or instance");
  }

  @Test
  void aWebIdentityTokenIsExchangedOnce() throws IOException {
    environment.put(
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        Files.writeString(directory.resolve("token"), "pod-token").toString());
    assertThatThrownBy(storage()::list).hasMessageContaining("AWS_ROLE_ARN");
    environment.put("AWS_ROLE_ARN", "arn:aws:iam::1:role/r");
    BackupStorage storage = storage();
    storage.delete("first");
    assertThat(signature(storage)).contains("Credential=web-key/");
    assertThat(requests).containsExactly("/", "/bucket/db/first", "/bucket/db/file");
  }

  @Test
  void theKeysOfTheSelectedProfileCanRotate() throws IOException {
    Path file = directory.resolve("credentials");
    environment.putAll(
        Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString(), "AWS_PROFILE", "backup"));
    BackupStorage storage = storage();
    for (String id : List.of("old", "new")) {
      Files.writeString(
          file,
          "[default]\naws_access_key_id=a\naws_secret_access_key=b\naws_session_token=c\n"
              + "[backup]\naws_access_key_id = "
              + id
              + "\naws_secret_access_key = e=\n");
      assertThat(signature(storage))
          .contains("Credential=" + id + "/")
          .doesNotContain("security-token");
    }
  }

  @Test
  void smallAndLargeFilesAreEncryptedWithTheKmsKey() throws IOException {
    useKeys();
    environment.put("VEDETTE_S3_KMS_KEY_ID", "alias/backups");
    storage().write("small", new byte[1]);
    storage().write("large", new byte[(int) S3Upload.MIN_PART_BYTES + 1]);
    for (HttpExchange creation : s3Requests.subList(0, 2)) {
      assertThat(creation.getRequestHeaders().getFirst("x-amz-server-side-encryption"))
          .isEqualTo("aws:kms");
      assertThat(
              creation.getRequestHeaders().getFirst("x-amz-server-side-encryption-aws-kms-key-id"))
          .isEqualTo("alias/backups");
    }
  }

  @Test
  void aCustomEndpointCanHaveTheBucketInItsHostName() {
    useKeys();
    environment.put("AWS_ENDPOINT_URL", "https://store.invalid:443/");
    assertThatThrownBy(this::sendNowhere).hasMessage("store.invalid/bucket/file");
    environment.put("VEDETTE_S3_ADDRESSING", "virtual");
    assertThatThrownBy(this::sendNowhere).hasMessage("bucket.store.invalid/file");
  }

  /** Throws the host and the path of a request instead of sending it. */
  private void sendNowhere() throws IOException {
    SdkHttpClient http =
        new SdkHttpClient() {
          @Override
          public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            throw new IllegalStateException(
                request.httpRequest().host() + request.httpRequest().encodedPath());
          }

          @Override
          public void close() {}
        };
    new S3Account(environment)
        .client(http)
        .deleteObject(delete -> delete.bucket("bucket").key("file"));
  }

  @Test
  void anEndpointWithAPasswordIsRejectedWithoutQuotingIt() {
    environment.put("AWS_ENDPOINT_URL", "http://a:secret@localhost");
    assertThatThrownBy(storage()::list)
        .hasMessageContaining("must have the form")
        .hasMessageNotContaining("secret");
  }

  @Test
  void theRegionOfTheBucketOverridesThatOfThePod() throws IOException {
    useKeys();
    environment.putAll(Map.of("AWS_REGION", "eu-west-1", "VEDETTE_S3_REGION", "eu-north-1"));
    assertThat(signature(storage())).contains("/eu-north-1/s3/");
  }
}
