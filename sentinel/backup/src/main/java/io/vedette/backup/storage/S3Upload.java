package io.vedette.backup.storage;

import io.vedette.backup.storage.S3Bucket.Request;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Writes one S3 object: with a single request if it is small, otherwise as a multipart upload.
 * Uploads share no buffers, so none waits for another.
 *
 * <p>The next part fills at the speed at which the previous part is sent. The writer thus never
 * pauses for a whole part, which a master would take for a stalled backup on a slow link.
 */
final class S3Upload extends BackupStorage.Upload {
  /** S3's lower limit for every part but the last. */
  static final long MIN_PART_BYTES = 5 << 20;

  static final int MAX_PARTS = 10_000;

  private static final int SMALL_PARTS = 4_000;
  private static final int PARTS_PER_DOUBLING = 750;
  private static final long PACING_MS = 10;

  /** The IDs of this process's open multipart uploads. */
  private static final Set<String> OPEN = ConcurrentHashMap.newKeySet();

  /** A part that another thread is sending. */
  private record Transfer(S3Part part, FutureTask<String> etag) {}

  private final S3Bucket bucket;
  private final String key;
  private final StringBuilder partList = new StringBuilder();
  private S3Part filling;
  private int startedParts;

  /** Null if no part is being sent. */
  private Transfer transfer;

  /** Null unless a multipart upload is open. */
  private String uploadId;

  S3Upload(S3Bucket bucket, String key) throws IOException {
    this.bucket = bucket;
    this.key = key;
    this.filling = new S3Part();
  }

  /** The size is unknown in advance, so later parts grow until the limit allows about 2 TB. */
  static long partBytes(int index) {
    return MIN_PART_BYTES
        << Math.max(0, Math.floorDiv(index - SMALL_PARTS, PARTS_PER_DOUBLING) + 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int at = offset, end = offset + length; at < end; ) {
      if (filling.bytes() == partBytes(startedParts)) {
        sendPart();
      }
      awaitSent(filling.bytes());
      int taken = (int) Math.min(end - at, partBytes(startedParts) - filling.bytes());
      filling.write(bytes, at, taken);
      at += taken;
    }
  }

  private void sendPart() throws IOException {
    awaitSent(Long.MAX_VALUE);
    if (startedParts == MAX_PARTS) {
      throw new IOException(bucket.location(key) + ": the file is too large for S3");
    }
    if (uploadId == null) {
      Request create = new Request("POST", key, Map.of("uploads", ""), S3Body.EMPTY);
      uploadId = S3Bucket.field(bucket.query(create), "UploadId");
      OPEN.add(uploadId);
    }
    String number = Integer.toString(++startedParts);
    Request request =
        new Request(
            "PUT", key, Map.of("partNumber", number, "uploadId", uploadId), filling.finish());
    transfer = new Transfer(filling, new FutureTask<>(() -> bucket.send(request)));
    Thread.startVirtualThread(transfer.etag());
    filling = new S3Part();
  }

  /** Waits until this much of the previous part is sent, or until the server has all of it. */
  private void awaitSent(long bytes) throws IOException {
    while (transfer != null && transfer.part().sentBytes() < bytes) {
      try {
        String etag = transfer.etag().get(PACING_MS, TimeUnit.MILLISECONDS);
        partList.append("<Part><PartNumber>" + startedParts + "</PartNumber>");
        partList.append("<ETag>" + etag + "</ETag></Part>");
        transfer.part().close();
        transfer = null;
      } catch (TimeoutException _) {
        // The transfer has its own timeout.
      } catch (ExecutionException e) {
        throw new IOException(e.getCause().getMessage(), e.getCause());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(bucket.location(key) + ": the upload was canceled");
      }
    }
  }

  @Override
  public void commit() throws IOException {
    if (uploadId == null) {
      bucket.send(new Request("PUT", key, Map.of(), filling.finish()));
      return;
    }
    sendPart();
    awaitSent(Long.MAX_VALUE);
    S3Body list = S3Body.of("<CompleteMultipartUpload>" + partList + "</CompleteMultipartUpload>");
    bucket.query(new Request("POST", key, Map.of("uploadId", uploadId), list));
    OPEN.remove(uploadId);
    uploadId = null;
  }

  @Override
  public void close() throws IOException {
    if (uploadId != null) {
      OPEN.remove(uploadId);
    }
    filling.close();
    if (transfer != null) {
      transfer.etag().cancel(true);
      transfer.part().close();
    }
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

  static boolean isOpenInThisProcess(String uploadId) {
    return OPEN.contains(uploadId);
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
}
