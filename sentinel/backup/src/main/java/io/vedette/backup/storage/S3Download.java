package io.vedette.backup.storage;

import io.vedette.backup.storage.S3Bucket.Request;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Reads one S3 object, and resumes after a lost connection. Servers close idle connections, and a
 * restore may leave a file unread for minutes.
 */
final class S3Download extends InputStream {
  private final S3Bucket bucket;
  private final String key;
  private final S3Bucket.Download first;
  private InputStream in;
  private long position;

  S3Download(S3Bucket bucket, String key) throws IOException {
    this.bucket = bucket;
    this.key = key;
    first = bucket.download(new Request("GET", key, Map.of(), S3Body.EMPTY));
    in = first.body();
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        int count = position == first.bytes() && length > 0 ? -1 : in.read(bytes, offset, length);
        if (count < 0 && position < first.bytes()) {
          throw new EOFException("the connection was closed");
        }
        position += Math.max(count, 0);
        return count;
      } catch (IOException e) {
        if (attempt == S3Bucket.MAX_ATTEMPTS || !resume()) {
          throw new IOException(
              bucket.location(key) + ": cannot read byte " + position + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private boolean resume() throws IOException {
    if (first.etag() == null || first.bytes() < 0) {
      return false;
    }
    in.close();
    Map<String, String> rest = Map.of("range", "bytes=" + position + "-", "if-match", first.etag());
    S3Bucket.Download next = bucket.download(new Request("GET", key, Map.of(), rest, S3Body.EMPTY));
    in = next.body();
    return next.bytes() == first.bytes() - position;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
