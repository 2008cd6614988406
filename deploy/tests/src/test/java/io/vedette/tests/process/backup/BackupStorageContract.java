package io.vedette.tests.process.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The behavior that every {@link BackupStorage} must have. */
abstract class BackupStorageContract {
  private static final int PART_BYTES = 5 << 20;

  /** Returns an empty storage. */
  abstract BackupStorage storage(String name);

  private static byte[] content(int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) (i % 251);
    }
    return bytes;
  }

  @Test
  void filesAreWrittenListedReplacedAndDeleted() throws IOException {
    BackupStorage storage = storage("files");
    String odd = "a b+c&d=e:f%20.rdb";
    assertThat(storage.list()).isEmpty();
    storage.write("empty", new byte[0]);
    storage.write(odd, content(3));
    storage.write(odd, content(5));
    storage.directory("sub").write("deep/file", content(7));

    assertThat(storage.list()).containsExactly(odd, "empty", "sub/");
    assertThat(storage.directory("sub/").list()).containsExactly("deep/");
    assertThat(storage.sizesAfter("e")).containsOnlyKeys("empty", "sub/");
    assertThat(storage.directory("sub/deep").sizesAfter("f")).containsOnlyKeys("file");
    assertThat(storage.directory("sub/deep").sizesAfter("file")).isEmpty();
    assertThat(storage.read("empty")).isEmpty();
    assertThat(storage.read(odd)).isEqualTo(content(5));
    assertThat(storage.read("sub/deep/file")).isEqualTo(content(7));

    storage.delete(odd);
    storage.delete(odd);
    storage.delete("sub/deep/file");
    assertThat(storage.list()).contains("empty").doesNotContain(odd);
    assertThat(storage.directory("sub/deep").list()).isEmpty();
    assertThatThrownBy(() -> storage.open(odd)).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void aLargeFileAppearsOnlyWhenItIsCommitted() throws IOException {
    BackupStorage storage = storage("large");
    byte[] content = content(2 * PART_BYTES + 1);
    try (BackupStorage.Upload upload = storage.create("file")) {
      upload.write(content, 0, 1000);
      upload.write(content, 1000, content.length - 1000);
      assertThat(storage.list()).isEmpty();
      upload.commit();
    }
    assertThat(Arrays.mismatch(storage.read("file"), content)).isEqualTo(-1);
  }

  @Test
  void anUploadClosedWithoutACommitLeavesNoFile() throws IOException {
    BackupStorage storage = storage("closed");
    try (BackupStorage.Upload upload = storage.create("file")) {
      upload.write(content(PART_BYTES + 1));
      Thread.currentThread().interrupt();
    }
    assertThat(Thread.interrupted()).isTrue();
    assertThat(storage.list()).isEmpty();
    assertThat(unfinishedUploads(storage)).isEmpty();
  }

  @Test
  void theUploadOfACrashedWriterIsDiscarded() throws IOException {
    BackupStorage storage = storage("crashed");
    try (BackupStorage.Upload upload = storage.create("sub/shard-1.rdb")) {
      upload.write(content(PART_BYTES + 1));
      assertThat(unfinishedUploads(storage)).isEqualTo("sub/shard-1.rdb");
      storage.discardUploads(_ -> true, Long.MAX_VALUE);
      assertThat(unfinishedUploads(storage)).isEmpty();
    }
  }

  private static String unfinishedUploads(BackupStorage storage) throws IOException {
    StringBuilder names = new StringBuilder();
    storage.discardUploads(name -> names.append(name).isEmpty(), Long.MAX_VALUE);
    return names.toString();
  }
}
