package io.vedette.backup.storage;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The body of an S3 request, which can be read again for a retry.
 *
 * @param sha256 the digest that the signature covers
 * @param md5 the digest that buckets with Object Lock require
 */
record S3Body(long bytes, byte[] sha256, byte[] md5, Content content) {
  static final S3Body EMPTY = of("");

  /** Returns the bytes from the start. The caller does not close the stream. */
  interface Content {
    InputStream rewind() throws IOException;
  }

  static S3Body of(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return new S3Body(
        bytes.length,
        digest("SHA-256").digest(bytes),
        digest("MD5").digest(bytes),
        () -> new ByteArrayInputStream(bytes));
  }

  static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
