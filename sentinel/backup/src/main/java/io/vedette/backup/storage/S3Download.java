package io.vedette.backup.storage;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Reads one S3 object, and resumes after a lost connection. Servers close idle connections, and a
 * restore may leave a file unread for minutes.
 */
final class S3Download extends InputStream {
  private final S3Bucket bucket;
  private final String key;
  private final String etag;

  /** Negative if the server does not report it. */
  private final long sizeBytes;

  /** Null after a failure. */
  private ResponseInputStream<GetObjectResponse> in;

  private long position;

  S3Download(S3Bucket bucket, String key) throws IOException {
    this.bucket = bucket;
    this.key = key;
    in = bucket.send(key, s3 -> s3.getObject(get -> get.bucket(bucket.name).key(key)));
    etag = in.response().eTag();
    sizeBytes = Objects.requireNonNullElse(in.response().contentLength(), -1L);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (position == sizeBytes && length > 0) {
      return -1;
    }
    int count = bucket.send(key, s3 -> readOnce(s3, bytes, offset, length));
    position += Math.max(count, 0);
    return count;
  }

  private int readOnce(S3Client s3, byte[] bytes, int offset, int length) throws IOException {
    if (in == null) {
      in =
          s3.getObject(get ->
              get.bucket(bucket.name).key(key).ifMatch(etag).range("bytes=" + position + "-"));
      if (etag == null || !Objects.equals(in.response().contentLength(), sizeBytes - position)) {
        close();
        throw new IllegalStateException(
            "the server cannot resume the download at byte " + position);
      }
    }
    try {
      int count = in.read(bytes, offset, length);
      if (count < 0 && position < sizeBytes) {
        throw new EOFException("the connection was closed at byte " + position);
      }
      return count;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public void close() throws IOException {
    InputStream open = in;
    in = null;
    if (open != null) {
      open.close();
    }
  }
}
