package io.vedette.backup.storage;

import static io.vedette.backup.storage.S3Bucket.field;

import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import io.vedette.backup.storage.S3Bucket.Request;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps backups under a prefix of a bucket, in Amazon S3 or a compatible server. */
public final class S3Storage implements BackupStorage {
  public static final String SCHEME = "s3://";

  private static final int TIMEOUT_MS = 15_000;
  private static final Pattern LOCATION =
      Pattern.compile(SCHEME + "([a-z0-9][a-z0-9.-]{1,62})((?:/(?!\\.\\.?(?:/|$))[^/]+)*)/?");

  private final S3Bucket bucket;

  /** Empty, or ends in a slash. */
  private final String prefix;

  private S3Storage(S3Bucket bucket, String prefix) {
    this.bucket = bucket;
    this.prefix = prefix;
  }

  /**
   * Returns the storage at {@code s3://BUCKET/PREFIX}. Performs no I/O.
   *
   * @param environment the source of the {@code AWS_*} variables
   * @throws IllegalArgumentException if the location is malformed
   */
  public static S3Storage at(String location, Map<String, String> environment) {
    return at(location, environment, TIMEOUT_MS);
  }

  static S3Storage at(String location, Map<String, String> environment, int timeoutMs) {
    Matcher parts = LOCATION.matcher(location);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "an S3 location must have the form s3://BUCKET/PREFIX; the endpoint and the"
              + " credentials belong in the AWS_* environment variables");
    }
    S3Bucket bucket = new S3Bucket(parts.group(1), new S3Account(environment), timeoutMs);
    return new S3Storage(bucket, (parts.group(2) + "/").substring(1));
  }

  @Override
  public BackupStorage directory(String name) {
    return new S3Storage(bucket, prefix + (name.endsWith("/") ? name : name + "/"));
  }

  @Override
  public Upload create(String name) throws IOException {
    return new S3Upload(bucket, prefix + name);
  }

  @Override
  public InputStream open(String name) throws IOException {
    return new S3Download(bucket, prefix + name);
  }

  @Override
  public List<String> list() throws IOException {
    SortedSet<String> keys = new TreeSet<>();
    Map<String, String> query =
        new HashMap<>(Map.of("list-type", "2", "prefix", prefix, "delimiter", "/"));
    XmlElement page;
    do {
      page = bucket.query(new Request("GET", "", Map.copyOf(query), S3Body.EMPTY));
      page.childrenWithName("Contents").forEach(file -> keys.add(field(file, "Key")));
      page.childrenWithName("CommonPrefixes").forEach(dir -> keys.add(field(dir, "Prefix")));
    } while (hasNext(page, query, Map.of("continuation-token", "NextContinuationToken")));
    return keys.stream()
        .filter(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()))
        .filter(name -> !name.isEmpty() && !name.startsWith("."))
        .toList();
  }

  /** Copies the page's markers into the query. */
  private boolean hasNext(XmlElement page, Map<String, String> query, Map<String, String> markers)
      throws IOException {
    if (!field(page, "IsTruncated").equals("true")) {
      return false;
    }
    Map<String, String> before = Map.copyOf(query);
    markers.forEach((parameter, element) -> query.put(parameter, field(page, element)));
    if (query.equals(before)) {
      throw new IOException(this + ": the server repeats a page of the listing");
    }
    return true;
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      bucket.send(new Request("DELETE", prefix + name, Map.of(), S3Body.EMPTY));
    } catch (NoSuchFileException _) {
      // Amazon reports success in this case, but not every server does.
    }
  }

  @Override
  public void discardUploads(Predicate<String> names, long beforeMs) throws IOException {
    Map<String, String> query = new HashMap<>(Map.of("uploads", "", "prefix", prefix));
    Map<String, String> markers =
        Map.of("key-marker", "NextKeyMarker", "upload-id-marker", "NextUploadIdMarker");
    XmlElement page;
    do {
      page = bucket.query(new Request("GET", "", Map.copyOf(query), S3Body.EMPTY));
      for (XmlElement upload : page.childrenWithName("Upload")) {
        String key = field(upload, "Key");
        if (key.startsWith(prefix)
            && names.test(key.substring(prefix.length()))
            && lastActivityMs(upload) < beforeMs) {
          S3Upload.abort(bucket, key, field(upload, "UploadId"));
        }
      }
    } while (hasNext(page, query, markers));
  }

  /** Returns the time of an upload's newest part; the current time if it is open or unknown. */
  private long lastActivityMs(XmlElement upload) throws IOException {
    String id = field(upload, "UploadId");
    if (S3Upload.isOpenInThisProcess(id)) {
      return System.currentTimeMillis();
    }
    List<String> times = new ArrayList<>(List.of(field(upload, "Initiated")));
    Map<String, String> query = new HashMap<>(Map.of("uploadId", id));
    XmlElement page;
    try {
      do {
        page =
            bucket.query(new Request("GET", field(upload, "Key"), Map.copyOf(query), S3Body.EMPTY));
        page.childrenWithName("Part").forEach(part -> times.add(field(part, "LastModified")));
      } while (hasNext(page, query, Map.of("part-number-marker", "NextPartNumberMarker")));
    } catch (S3Bucket.RejectedException e) {
      if (!e.code().equals("NoSuchUpload")) {
        throw e;
      }
    }
    // Some servers omit the times.
    return times.stream()
        .filter(time -> !time.isEmpty())
        .mapToLong(time -> Instant.parse(time).toEpochMilli())
        .max()
        .orElseGet(System::currentTimeMillis);
  }

  @Override
  public String toString() {
    return bucket.location(prefix).replaceFirst("/$", "");
  }
}
