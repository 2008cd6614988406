package io.vedette.backup.storage;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.core.sync.RequestBody;

/** One part of an upload. It waits in an unlinked temporary file, so that it needs no heap. */
final class S3Part implements Closeable {
  private static final int BUFFER_BYTES = 8 * 1024;

  private final FileChannel file;
  private final OutputStream out;
  private final MessageDigest md5;
  private final AtomicLong sentBytes = new AtomicLong();
  private long bytes;

  S3Part() throws IOException {
    try {
      md5 = MessageDigest.getInstance("MD5");
      file =
          FileChannel.open(
              Files.createTempFile("vedette-upload", null),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException | NoSuchAlgorithmException e) {
      throw failure(e);
    }
    out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
  }

  private static IOException failure(Exception cause) {
    return new IOException(
        "cannot buffer an S3 upload in " + System.getProperty("java.io.tmpdir") + ": " + cause,
        cause);
  }

  long bytes() {
    return bytes;
  }

  /** Returns the largest number of body bytes that any attempt has sent. Thread-safe. */
  long sentBytes() {
    return sentBytes.get();
  }

  void write(byte[] source, int offset, int length) throws IOException {
    try {
      out.write(source, offset, length);
    } catch (IOException e) {
      throw failure(e);
    }

    md5.update(source, offset, length);
    bytes += length;
  }

  void onSent(long count) {
    sentBytes.accumulateAndGet(count, Math::max);
  }

  RequestBody body() {
    return RequestBody.fromContentProvider(Reader::new, bytes, "application/octet-stream");
  }

  /**
   * Ends the writing, and returns the Content-MD5 header, which buckets with Object Lock require.
   */
  String finish() throws IOException {
    try {
      out.flush();
    } catch (IOException e) {
      throw failure(e);
    }
    return Base64.getEncoder().encodeToString(md5.digest());
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** Has its own position, because an attempt that timed out may still be reading. */
  private final class Reader extends InputStream {
    private long position;

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int count = file.read(ByteBuffer.wrap(target, offset, length), position);
      position += Math.max(count, 0);

      return count;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }
  }
}
