package io.vedette.backup.storage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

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

  /** How many times larger than expected a file may become. */
  private static final int SIZE_MARGIN = 4;

  private static final long PACING_MS = 10;

  /** The IDs of this process's open multipart uploads. */
  private static final Set<String> OPEN = ConcurrentHashMap.newKeySet();

  /** A part that another thread is sending. */
  private record Transfer(S3Part part, FutureTask<String> etag) {}

  private final S3Bucket bucket;
  private final String key;
  private final List<CompletedPart> sentParts = new ArrayList<>();

  /** Null for the bucket's default encryption. */
  private final String kmsKeyId;

  private final ServerSideEncryption encryption;
  private long partBytes = MIN_PART_BYTES;
  private S3Part filling;
  private int startedParts;
  private long startedBytes;

  /** Null if no part is being sent. */
  private Transfer transfer;

  /** Null unless a multipart upload is open. */
  private String uploadId;

  S3Upload(S3Bucket bucket, String key) throws IOException {
    this.bucket = bucket;
    this.key = key;
    this.kmsKeyId = bucket.account.kmsKeyId().orElse(null);
    this.encryption = kmsKeyId == null ? null : ServerSideEncryption.AWS_KMS;
    this.filling = new S3Part();
  }

  /** Chooses the size of the parts. Cloudflare R2 requires that all but the last have the same. */
  @Override
  public void expectBytes(long bytes) {
    if (startedParts == 0) {
      partBytes = Math.max(partBytes, bytes / MAX_PARTS * SIZE_MARGIN);
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int at = offset, end = offset + length; at < end; ) {
      if (filling.bytes() == partBytes) {
        sendPart();
      }
      awaitSent(filling.bytes());
      int taken = (int) Math.min(end - at, partBytes - filling.bytes());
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
      uploadId =
          bucket
              .sendWithLongRetries(
                  key,
                  s3 ->
                      s3.createMultipartUpload(create ->
                          create
                              .bucket(bucket.name)
                              .key(key)
                              .serverSideEncryption(encryption)
                              .ssekmsKeyId(kmsKeyId)))
              .uploadId();
      OPEN.add(uploadId);
    }
    int number = ++startedParts;
    String id = uploadId;
    S3Part part = filling;
    String md5 = part.finish();
    startedBytes += part.bytes();
    S3Bucket.Request<String> request =
        s3 ->
            s3.uploadPart(
                    put ->
                        put.bucket(bucket.name)
                            .key(key)
                            .uploadId(id)
                            .partNumber(number)
                            .contentMD5(md5),
                    part.body())
                .eTag();
    transfer =
        new Transfer(
            part,
            new FutureTask<>(() ->
                ScopedValue.where(S3Transport.PROGRESS, part::onSent)
                    .call(() -> bucket.sendWithLongRetries(key, request))));
    Thread.startVirtualThread(transfer.etag());
    filling = new S3Part();
  }

  /** Waits until this much of the previous part is sent, or until the server has all of it. */
  private void awaitSent(long bytes) throws IOException {
    while (transfer != null && transfer.part().sentBytes() < bytes) {
      try {
        String etag = transfer.etag().get(PACING_MS, TimeUnit.MILLISECONDS);
        sentParts.add(CompletedPart.builder().partNumber(startedParts).eTag(etag).build());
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
      String md5 = filling.finish();
      bucket.send(
          key,
          s3 ->
              s3.putObject(
                  put ->
                      put.bucket(bucket.name)
                          .key(key)
                          .contentMD5(md5)
                          .serverSideEncryption(encryption)
                          .ssekmsKeyId(kmsKeyId),
                  filling.body()));
      return;
    }
    sendPart();
    awaitSent(Long.MAX_VALUE);
    complete();

    OPEN.remove(uploadId);
    uploadId = null;
  }

  private void complete() throws IOException {
    AtomicInteger attempts = new AtomicInteger();
    try {
      bucket.sendWithLongRetries(
          key,
          s3 -> {
            attempts.incrementAndGet();
            return s3.completeMultipartUpload(complete ->
                complete
                    .bucket(bucket.name)
                    .key(key)
                    .uploadId(uploadId)
                    .multipartUpload(upload -> upload.parts(sentParts)));
          });
    } catch (NoSuchFileException e) {
      // An attempt whose reply was lost may have completed the upload, which then no longer exists.
      if (attempts.get() == 1 || !isStored()) {
        throw e;
      }
    }
  }

  private boolean isStored() throws IOException {
    return bucket
        .sendWithLongRetries(
            key, s3 -> s3.listObjectsV2(list -> list.bucket(bucket.name).prefix(key)))
        .contents()
        .stream()
        .anyMatch(
            object -> object.key().equals(key) && Objects.equals(object.size(), startedBytes));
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
      bucket.send(
          key,
          s3 ->
              s3.abortMultipartUpload(
                  abort -> abort.bucket(bucket.name).key(key).uploadId(uploadId)));
    } catch (NoSuchFileException _) {
      // Another process has aborted it.
    }
  }
}
