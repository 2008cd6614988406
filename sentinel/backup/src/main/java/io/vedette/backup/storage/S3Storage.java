package io.vedette.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.Part;

/** Keeps backups under a prefix of a bucket, in Amazon S3 or a compatible server. */
public final class S3Storage implements BackupStorage {
  public static final String SCHEME = "s3://";

  private static final S3Transport.Timeouts TIMEOUTS = new S3Transport.Timeouts(2_000, 15_000);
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
    return at(location, environment, TIMEOUTS);
  }

  static S3Storage at(
      String location, Map<String, String> environment, S3Transport.Timeouts timeouts) {
    Matcher parts = LOCATION.matcher(location);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "an S3 location must have the form s3://BUCKET/PREFIX with a valid bucket name; the endpoint and the"
              + " credentials belong in the AWS_* environment variables");
    }
    S3Bucket bucket =
        new S3Bucket(
            parts.group(1), new S3Account(environment), timeouts, S3Bucket.SHORT_ATTEMPTS, _ -> {});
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
  public BackupStorage withLongRetries(Consumer<String> log) {
    return new S3Storage(bucket.withLongRetries(log), prefix);
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    return sizesAfter("");
  }

  @Override
  public SortedMap<String, Long> sizesAfter(String start) throws IOException {
    NavigableMap<String, Long> sizes = new TreeMap<>();
    String token = null;
    do {
      ListObjectsV2Request request =
          ListObjectsV2Request.builder()
              .bucket(bucket.name)
              .prefix(prefix)
              .delimiter("/")
              .startAfter(start.isEmpty() ? null : prefix + start)
              .continuationToken(token)
              .build();
      ListObjectsV2Response page = bucket.send(prefix, s3 -> s3.listObjectsV2(request));
      page.contents().forEach(file -> addSize(file.key(), file.size(), sizes));
      page.commonPrefixes().forEach(directory -> addSize(directory.prefix(), 0L, sizes));
      DeadlineStorage.restartTimeout();
      token = page.nextContinuationToken();
      if (!Boolean.TRUE.equals(page.isTruncated())) {
        token = null;
      } else if (token == null || token.equals(request.continuationToken())) {
        throw new IOException(this + ": the server repeats a page of the listing");
      }
    } while (token != null);
    return sizes.tailMap(start, false);
  }

  private void addSize(String key, Long bytes, Map<String, Long> sizes) {
    if (key.startsWith(prefix) && !key.equals(prefix) && !key.startsWith(".", prefix.length())) {
      sizes.put(key.substring(prefix.length()), bytes);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    String key = prefix + name;
    try {
      bucket.send(key, s3 -> s3.deleteObject(delete -> delete.bucket(bucket.name).key(key)));
    } catch (NoSuchFileException _) {
      // Amazon S3 reports success for a missing object, but not every server does.
    }
  }

  @Override
  public void discardUploads(Predicate<String> names, long beforeMs) throws IOException {
    List<MultipartUpload> uploads =
        bucket.send(
            prefix,
            s3 ->
                s3
                    .listMultipartUploadsPaginator(list -> list.bucket(bucket.name).prefix(prefix))
                    .uploads()
                    .stream()
                    .toList());
    for (MultipartUpload upload : uploads) {
      if (upload.key().startsWith(prefix)
          && names.test(upload.key().substring(prefix.length()))
          && lastActivityMs(upload) < beforeMs) {
        S3Upload.abort(bucket, upload.key(), upload.uploadId());
      }
    }
  }

  /** Returns the time of an upload's newest part; the current time if it is open or unknown. */
  private long lastActivityMs(MultipartUpload upload) throws IOException {
    if (S3Upload.isOpenInThisProcess(upload.uploadId())) {
      return System.currentTimeMillis();
    }
    List<Part> parts;
    try {
      parts =
          bucket.send(
              upload.key(),
              s3 ->
                  s3
                      .listPartsPaginator(list ->
                          list.bucket(bucket.name).key(upload.key()).uploadId(upload.uploadId()))
                      .parts()
                      .stream()
                      .toList());
    } catch (NoSuchFileException _) {
      parts = List.of();
    }
    // Some servers omit the times.
    return Stream.concat(
            Stream.of(upload).map(MultipartUpload::initiated),
            parts.stream().map(Part::lastModified))
        .filter(Objects::nonNull)
        .mapToLong(Instant::toEpochMilli)
        .max()
        .orElseGet(System::currentTimeMillis);
  }

  @Override
  public String toString() {
    return bucket.location(prefix).replaceFirst("/$", "");
  }
}
