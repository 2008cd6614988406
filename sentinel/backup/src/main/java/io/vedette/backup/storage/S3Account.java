package io.vedette.backup.storage;

import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Configures an S3 client from environment variables.
 *
 * <p>The SDK's default chains for the region, the credentials and the defaults mode all end at the
 * instance metadata service. This class therefore sets each of them, and uses a metadata service
 * only if {@code VEDETTE_S3_ROLE} names it.
 */
final class S3Account {
  private static final String DEFAULT_REGION = "us-east-1";

  private final Map<String, String> environment;

  S3Account(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Returns the KMS key for server-side encryption; empty for the bucket's default encryption. */
  Optional<String> kmsKeyId() {
    return variable("VEDETTE_S3_KMS_KEY_ID");
  }

  /** Returns the CAs of {@code AWS_CA_BUNDLE}; null for the JVM's default trust store. */
  TrustManager[] trustedAuthorities() throws IOException {
    Optional<Path> bundle = variable("AWS_CA_BUNDLE").map(Path::of);
    try {
      return bundle.isEmpty()
          ? null
          : new ClientIdentity(bundle, Optional.empty(), Optional.empty(), "").trust();
    } catch (NoSuchFileException e) {
      throw new IOException("AWS_CA_BUNDLE: file not found: " + e.getFile(), e);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "AWS_CA_BUNDLE must be a PEM file of certificates: " + e.getMessage(), e);
    }
  }

  /** Returns a client that makes one attempt per request. Sends no request. */
  S3Client client(SdkHttpClient http) throws IOException {
    Optional<URI> endpoint = endpoint("S3");
    boolean isPathStyle =
        switch (variable("VEDETTE_S3_ADDRESSING")
            .orElse(endpoint.isPresent() ? "path" : "virtual")) {
          case "path" -> true;
          case "virtual" -> false;
          default -> throw new IOException("VEDETTE_S3_ADDRESSING must be path or virtual");
        };
    S3ClientBuilder builder =
        configure(S3Client.builder(), endpoint)
            .httpClient(http)
            .credentialsProvider(credentials(http))
            .forcePathStyle(isPathStyle)
            // Many S3-compatible servers support neither chunked signatures nor checksum trailers.
            .serviceConfiguration(
                s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
    // EKS sets AWS_REGION to the pod's region, which remains right for the token service.
    variable("VEDETTE_S3_REGION").map(Region::of).ifPresent(builder::region);
    return builder.build();
  }

  private <B extends AwsClientBuilder<B, ?>> B configure(B builder, Optional<URI> endpoint) {
    endpoint.ifPresent(builder::endpointOverride);
    String region =
        variable("AWS_REGION").or(() -> variable("AWS_DEFAULT_REGION")).orElse(DEFAULT_REGION);
    return builder
        .region(Region.of(region))
        .defaultsMode(DefaultsMode.STANDARD)
        .overrideConfiguration(client ->
            client.defaultProfileFile(noProfiles()).retryStrategy(AwsRetryStrategy.doNotRetry()));
  }

  private static ProfileFile noProfiles() {
    return ProfileFile.aggregator().build();
  }

  /** The error message omits the value, which may contain a password. */
  private Optional<URI> endpoint(String service) throws IOException {
    Optional<String> endpoint =
        variable("AWS_ENDPOINT_URL_" + service).or(() -> variable("AWS_ENDPOINT_URL"));
    if (endpoint.isEmpty()) {
      return Optional.empty();
    }
    try {
      URI uri = new URI(endpoint.get().replaceFirst("/+$", ""));
      if (endpoint.get().matches("https?://[^@?#]+") && uri.getHost() != null) {
        return Optional.of(uri);
      }
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw new IOException("AWS_ENDPOINT_URL must have the form http[s]://HOST[:PORT]");
  }

  /** The providers of roles renew their credentials before they expire. */
  private AwsCredentialsProvider credentials(SdkHttpClient http) throws IOException {
    Optional<String> role = variable("VEDETTE_S3_ROLE");
    if (role.isPresent()) {
      return switch (role.get()) {
        case "container" -> ContainerCredentialsProvider.builder().build();
        case "instance" ->
            InstanceProfileCredentialsProvider.builder()
                .profileFile(noProfiles())
                .endpoint(variable("AWS_EC2_METADATA_SERVICE_ENDPOINT").orElse(null))
                .build();
        default -> throw new IOException("VEDETTE_S3_ROLE must be container or instance");
      };
    }
    if (variable("AWS_ACCESS_KEY_ID").isPresent()) {
      return () -> keys(this::variable);
    }
    Optional<String> token = variable("AWS_WEB_IDENTITY_TOKEN_FILE");
    if (token.isEmpty()) {
      return this::profileKeys;
    }
    return StsWebIdentityTokenFileCredentialsProvider.builder()
        .stsClient(
            configure(StsClient.builder(), endpoint("STS"))
                .httpClient(http)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build())
        .webIdentityTokenFile(Path.of(token.get()))
        .roleArn(
            variable("AWS_ROLE_ARN")
                .orElseThrow(
                    () -> new IOException("AWS_WEB_IDENTITY_TOKEN_FILE requires AWS_ROLE_ARN")))
        .roleSessionName(variable("AWS_ROLE_SESSION_NAME").orElse("vedette"))
        .build();
  }

  /**
   * Reads the file for each request, so that rotated keys apply without a restart. The SDK's
   * provider for profiles is not used, because a profile can refer it to a metadata service.
   */
  private AwsCredentials profileKeys() {
    Optional<Profile> profile =
        variable("AWS_SHARED_CREDENTIALS_FILE")
            .map(Path::of)
            .or(() -> variable("HOME").map(home -> Path.of(home, ".aws", "credentials")))
            .filter(Files::isReadable)
            .map(file ->
                ProfileFile.builder().content(file).type(ProfileFile.Type.CREDENTIALS).build())
            .flatMap(file -> file.profile(variable("AWS_PROFILE").orElse("default")));
    return keys(name ->
        profile.flatMap(
            found -> found.property(name.toLowerCase(Locale.ROOT)).or(() -> found.property(name))));
  }

  private static AwsCredentials keys(Function<String, Optional<String>> source) {
    String id = source.apply("AWS_ACCESS_KEY_ID").orElse("");
    String secret = source.apply("AWS_SECRET_ACCESS_KEY").orElse("");
    String token = source.apply("AWS_SESSION_TOKEN").orElse("");
    if (id.isEmpty() || secret.isEmpty()) {
      throw new IllegalStateException(
          "no S3 credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,"
              + " AWS_SHARED_CREDENTIALS_FILE, AWS_WEB_IDENTITY_TOKEN_FILE or VEDETTE_S3_ROLE in the"
              + " environment of this process");
    }
    // The HTTP client would quote an invalid header value in its error message.
    if (!(id + token).matches("\\p{Graph}+")) {
      throw new IllegalStateException(
          "the S3 access key ID or session token contains invalid characters");
    }
    return token.isEmpty()
        ? AwsBasicCredentials.create(id, secret)
        : AwsSessionCredentials.create(id, secret, token);
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).map(String::strip).filter(v -> !v.isEmpty());
  }
}
