package io.vedette.backup.storage;

import io.vedette.backup.storage.S3Bucket.Request;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Map;

/**
 * Writes one S3 object: with a single request if it is small, otherwise as a multipart upload.
 *
 * <p>The current part waits in an unlinked temporary file. Hundreds of uploads therefore fit into a
 * small heap, and none waits for another.
 */
final class S3Upload extends BackupStorage.Upload {
  /** S3's lower limit for every part but the last. */
  static final long MIN_PART_BYTES = 5 << 20;

  static final int MAX_PARTS = 10_000;

  private static final int SMALL_PARTS = 4_000;
  private static final int PARTS_PER_DOUBLING = 750;
  private static final int BUFFER_BYTES = 8 * 1024;

  private final S3Bucket bucket;
  private final String key;
  private final FileChannel spool;
  private final OutputStream out;
  private final MessageDigest sha256 = S3Body.digest("SHA-256");
  private final MessageDigest md5 = S3Body.digest("MD5");
  private final StringBuilder partList = new StringBuilder();
  private long spooledBytes;
  private int parts;

  /** The ID of the multipart upload; null unless one is open. */
  private String uploadId;

  S3Upload(S3Bucket bucket, String key) throws IOException {
    this.bucket = bucket;
    this.key = key;
    try {
      spool =
          FileChannel.open(
              Files.createTempFile("vedette-upload", null),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw spoolFailure(e);
    }
    out = new BufferedOutputStream(Channels.newOutputStream(spool), BUFFER_BYTES);
  }

  /** The size is unknown in advance, so later parts grow until the limit allows about 2 TB. */
  static long partBytes(int index) {
    return MIN_PART_BYTES << Math.max(0, Math.floorDiv(index - SMALL_PARTS, PARTS_PER_DOUBLING) + 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int at = offset, end = offset + length; at < end; ) {
      if (spooledBytes == partBytes(parts)) {
        sendPart();
      }
      int taken = (int) Math.min(end - at, partBytes(parts) - spooledBytes);
      try {
        out.write(bytes, at, taken);
      } catch (IOException e) {
        throw spoolFailure(e);
      }
      sha256.update(bytes, at, taken);
      md5.update(bytes, at, taken);
      spooledBytes += taken;
      at += taken;
    }
  }

  private static IOException spoolFailure(IOException cause) {
    return new IOException(
        "cannot buffer an S3 upload in " + System.getProperty("java.io.tmpdir") + ": " + cause,
        cause);
  }

  private void sendPart() throws IOException {
    if (parts == MAX_PARTS) {
      throw new IOException(bucket.location(key) + ": the file is too large for S3");
    }
    if (uploadId == null) {
      Request create = new Request("POST", key, Map.of("uploads", ""), S3Body.EMPTY);
      uploadId = S3Bucket.field(bucket.query(create), "UploadId");
    }
    String number = Integer.toString(parts + 1);
    String etag =
        bucket.send(
            new Request("PUT", key, Map.of("partNumber", number, "uploadId", uploadId), spooled()));
    partList.append("<Part><PartNumber>" + number + "</PartNumber><ETag>" + etag + "</ETag></Part>");
    parts++;
    spool.truncate(0);
    spooledBytes = 0;
  }

  private S3Body spooled() throws IOException {
    try {
      out.flush();
    } catch (IOException e) {
      throw spoolFailure(e);
    }
    return new S3Body(spooledBytes, sha256.digest(), md5.digest(), SpoolReader::new);
  }

  @Override
  public void commit() throws IOException {
    if (uploadId == null) {
      bucket.send(new Request("PUT", key, Map.of(), spooled()));
      return;
    }
    sendPart();
    S3Body list = S3Body.of("<CompleteMultipartUpload>" + partList + "</CompleteMultipartUpload>");
    bucket.query(new Request("POST", key, Map.of("uploadId", uploadId), list));
    uploadId = null;
  }

  @Override
  public void close() throws IOException {
    spool.close();
    if (uploadId == null) {
      return;
    }
    // A canceled upload must be aborted too, or its parts would occupy the bucket unseen.
    boolean isInterrupted = Thread.interrupted();
    try {
      abort(bucket, key, uploadId);
    } finally {
      uploadId = null;
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  static void abort(S3Bucket bucket, String key, String uploadId) throws IOException {
    try {
      bucket.send(new Request("DELETE", key, Map.of("uploadId", uploadId), S3Body.EMPTY));
    } catch (S3Bucket.RejectedException e) {
      if (!e.code().equals("NoSuchUpload")) {
        throw e;
      }
    }
  }

  /** Has its own position, because an attempt that timed out may still be reading. */
  private final class SpoolReader extends InputStream {
    private long position;

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = spool.read(ByteBuffer.wrap(bytes, offset, length), position);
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
