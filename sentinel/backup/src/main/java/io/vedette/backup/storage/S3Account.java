package io.vedette.backup.storage;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The endpoint, region and credentials for S3, from the standard {@code AWS_*} environment
 * variables or the shared credentials file. It never contacts a metadata service.
 */
final class S3Account {
  private static final String DEFAULT_REGION = "us-east-1";

  /** Credentials; {@code sessionToken} is empty for long-term ones. */
  record Keys(String id, String secret, String sessionToken) {
    @Override
    public String toString() {
      return "(credentials)";
    }
  }

  private final Map<String, String> environment;

  S3Account(Map<String, String> environment) {
    this.environment = environment;
  }

  String region() {
    return variable("AWS_REGION").or(() -> variable("AWS_DEFAULT_REGION")).orElse(DEFAULT_REGION);
  }

  /** Returns the URL of a bucket, without a trailing slash. */
  String bucketUrl(String bucket) throws IOException {
    Optional<String> endpoint =
        variable("AWS_ENDPOINT_URL_S3").or(() -> variable("AWS_ENDPOINT_URL"));
    if (endpoint.isPresent()) {
      return checked(endpoint.get()).replaceFirst("/+$", "") + "/" + bucket;
    }
    String host = "s3." + region() + ".amazonaws.com" + (region().startsWith("cn-") ? ".cn" : "");
    // Amazon's wildcard certificate does not cover a bucket name with dots.
    return "https://" + (bucket.contains(".") ? host + "/" + bucket : bucket + "." + host);
  }

  /** The message omits the value, which may contain a password. */
  private static String checked(String endpoint) throws IOException {
    try {
      URI uri = new URI(endpoint);
      if (endpoint.matches("https?://[^@?#]+") && uri.getHost() != null) {
        // HTTP leaves a default port out of the Host header, so the signature must do the same.
        return endpoint.replaceFirst(
            "^(http://[^/]+):80(?=/|$)|^(https://[^/]+):443(?=/|$)", "$1$2");
      }
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw new IOException("AWS_ENDPOINT_URL must have the form http[s]://HOST[:PORT]");
  }

  /** Reads the file on each call, so that rotated credentials apply without a restart. */
  Keys keys() throws IOException {
    Map<String, String> source =
        variable("AWS_ACCESS_KEY_ID").isPresent() ? environment : profile();
    Keys keys =
        new Keys(
            source.getOrDefault("AWS_ACCESS_KEY_ID", "").strip(),
            source.getOrDefault("AWS_SECRET_ACCESS_KEY", "").strip(),
            source.getOrDefault("AWS_SESSION_TOKEN", "").strip());
    if (keys.id().isEmpty() || keys.secret().isEmpty()) {
      throw new IOException(
          "no S3 credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
              + " AWS_SHARED_CREDENTIALS_FILE, in the environment of this process");
    }
    // The HTTP client would quote an invalid header value in its error message.
    if (!(keys.id() + keys.sessionToken()).matches("\\p{Graph}+")) {
      throw new IOException("the S3 access key ID or session token contains invalid characters");
    }
    return keys;
  }

  /** Returns the entries of the selected profile, named like the environment variables. */
  private Map<String, String> profile() throws IOException {
    Optional<Path> file =
        variable("AWS_SHARED_CREDENTIALS_FILE")
            .map(Path::of)
            .or(() -> variable("HOME").map(home -> Path.of(home, ".aws", "credentials")));
    Map<String, String> entries = new HashMap<>();
    if (file.isEmpty() || !Files.isReadable(file.get())) {
      return entries;
    }
    String wanted = "[" + variable("AWS_PROFILE").orElse("default") + "]";
    boolean isWanted = false;
    for (String line : Files.readAllLines(file.get())) {
      String[] pair = line.strip().split("\\s*=\\s*", 2);
      if (pair[0].startsWith("[")) {
        isWanted = pair[0].equals(wanted);
      } else if (isWanted && pair.length == 2) {
        entries.put(pair[0].toUpperCase(Locale.ROOT), pair[1]);
      }
    }
    return entries;
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).map(String::strip).filter(v -> !v.isEmpty());
  }
}
