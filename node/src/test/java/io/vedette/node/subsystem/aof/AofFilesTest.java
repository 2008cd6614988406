package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.aof.AofPreallocation;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanResult;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.AofSource;
import io.vedette.protocol.aof.AofVisitor;
import io.vedette.testkit.FileSlip;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks on a real file system that the AOF directory can be loaded after a crash at any step. */
class AofFilesTest {
  private static final String NAME = "appendonly.aof";
  private static final String ID = "a".repeat(40);

  private Path directory;
  private AofLock lock;

  private final AofChain chain = new AofChain(NAME);
  private AofFiles files;

  /** The replication stream from offset 0. */
  private final ByteArrayOutputStream stream = new ByteArrayOutputStream();

  @BeforeEach
  void open(@TempDir Path parent) throws IOException {
    directory = Files.createDirectory(parent.resolve("appendonlydir"));
    lock = new AofLock(directory, NAME, 0);
    files = restart();
  }

  @AfterEach
  void unlock() {
    lock.close();
  }

  private AofFiles restart() {
    AofFiles restarted = new AofFiles(directory, NAME, Optional.of(lock));
    restarted.adopt(true);
    return restarted;
  }

  @Test
  void anImpossibleTaskIsReportedAsAFailedSync() {
    AofTaskResult done = files.run(1, new AofTask.Sync(0));
    assertThat(done.failure()).isNotNull();
    assertThat(done.syncFailed()).isTrue();
  }

  @Test
  void aDeniedAccessIsReportedWithItsReason() {
    assertThat(AofFiles.reason(new AccessDeniedException("/data/aof")))
        .startsWith("/data/aof: Permission denied for user ");
  }

  @Test
  void filesStayWhileTheManifestCannotBeRead() throws IOException {
    Path manifest = directory.resolve(AofManifest.fileName(NAME));
    Files.createSymbolicLink(manifest, manifest);
    Files.writeString(directory.resolve(NAME + ".1.incr.aof"), "data");
    assertThat(files.run(1, new AofTask.Prepare()).failure()).isNotNull();
    assertThat(files.takeUnlisted()).isEmpty();
  }

  @Test
  void theAofIsLoadableAfterEveryRewriteStep() throws Exception {
    run(new AofTask.Prepare());
    assertThat(loaded()).isEmpty();
    firstChain();
    String base = chain.takeBase().name();
    AofManifest continued = chain.takeIncrement();
    run(new AofTask.Increment(continued, head(), true));
    chain.continued(continued, 0);
    assertThat(loaded()).as("old base, old and new increment").isEqualTo(text(0));
    int rewrittenAt = stream.size();
    write("SET", "b", "2");
    assertThat(loaded()).isEqualTo(text(0));
    writeBase(base);
    assertThat(loaded()).as("before the manifest names the base").isEqualTo(text(0));
    AofManifest rewritten = chain.rewritten();
    run(new AofTask.Install(rewritten, stream.size()));
    chain.installed(rewritten, 3);
    assertThat(loaded()).as("from the new base on").isEqualTo(text(rewrittenAt));
    assertThat(files.takeUnlisted())
        .extracting(file -> file.path().getFileName().toString())
        .containsExactlyInAnyOrder(NAME + ".1.base.rdb", NAME + ".1.incr.aof");
    write("SET", "c", "3");
    run(new AofTask.Close(stream.size()));
    assertThat(loaded()).isEqualTo(text(rewrittenAt));
  }

  @Test
  void findsOrphanedFilesAfterACrash() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    Files.writeString(directory.resolve(NAME + ".7.incr.aof"), "orphan");
    Files.writeString(directory.resolve("temp-1-1.rdb"), "half a base");
    Files.writeString(directory.resolve("mine.txt"), "not ours");
    files = restart();
    AofTaskResult seen = run(new AofTask.Prepare());
    assertThat(seen.usedSequences().lastIncrementSequence()).isEqualTo(7);
    assertThat(files.takeUnlisted())
        .extracting(file -> file.path().getFileName().toString())
        .containsExactlyInAnyOrder(NAME + ".7.incr.aof", "temp-1-1.rdb");
  }

  @Test
  void leavesTheTemporaryFilesOfAnotherAofInItsDirectory() throws Exception {
    List<String> own =
        List.of("temp-" + NAME + ".manifest", "temp-" + NAME + ".1.base.rdb-9-1.rdb");
    for (String name : own) {
      Files.writeString(directory.resolve(name), "left by a crash");
      Files.writeString(directory.resolve(name.replace(NAME, NAME + ".2")), "being written");
    }
    files = restart();
    run(new AofTask.Prepare());
    assertThat(files.takeUnlisted())
        .extracting(file -> file.path().getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(own);
  }

  @Test
  void aFileThatIsReplacedDuringTheLoadIsNotTruncated() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    Path increment = directory.resolve(NAME + ".1.incr.aof");
    long loadedBytes = Files.size(increment);
    String backup = Files.readString(increment) + "more";
    files = new AofFiles(directory, NAME, Optional.of(lock));
    FileSlip.REPLACE.apply(increment, Files.writeString(directory.resolve("backup"), backup));
    files.adopt(true);

    AofManifest manifest =
        AofManifest.parse(Files.readAllBytes(directory.resolve(AofManifest.fileName(NAME))));
    AofTask reopen = new AofTask.Reopen(manifest, loadedBytes, stream.size());
    assertThat(files.run(1, reopen).filesChanged()).isTrue();
    run(new AofTask.Prepare());
    assertThat(files.takeUnlisted()).isEmpty();
    assertThat(increment).hasContent(backup);
  }

  @Test
  void anExactCopyOfAClosedFileNeedsNoRepair() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    Path base = directory.resolve(NAME + ".1.base.rdb");
    FileSlip.REPLACE.apply(base, base);

    run(new AofTask.Check(true));
  }

  @Test
  void aFileInThePlaceOfAKeptDirectoryIsSkipped() throws Exception {
    Files.writeString(directory.resolveSibling("appendonlydir.kept-1"), "in the way");
    Files.writeString(directory.resolve(AofManifest.fileName(NAME)), "foreign");
    run(new AofTask.Prepare());
    run(new AofTask.Increment(chain.takeIncrement(), head(), false));
    AofFile base = chain.takeBase();
    writeBase(base.name());

    run(new AofTask.Install(AofManifest.empty().withNextIncrement(NAME).withBase(base, 1), 0));

    assertThat(directory.resolveSibling("appendonlydir.kept-2").resolve(AofManifest.fileName(NAME)))
        .hasContent("foreign");
  }

  @Test
  void resumesAppendingAfterATornTail() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    Path increment = directory.resolve(NAME + ".1.incr.aof");
    long whole = Files.size(increment);
    Files.write(increment, new byte[17], java.nio.file.StandardOpenOption.APPEND);
    files = restart();
    AofManifest manifest =
        AofManifest.parse(Files.readAllBytes(directory.resolve(AofManifest.fileName(NAME))));
    run(new AofTask.Reopen(manifest, whole, stream.size()));
    write("SET", "d", "4");
    assertThat(loaded()).isEqualTo(text(0));
  }

  @Test
  void smallSyncedBlocksAreWrittenIntoPreallocatedSpace() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    Path increment = directory.resolve(NAME + ".1.incr.aof");
    for (int i = 0; i < AofPreallocator.AFTER_BLOCKS - 1; i++) {
      write(true, "SET", "a", "1");
    }
    long whole = Files.size(increment);
    write(true, "SET", "a", "2");
    long reserved = Files.size(increment);
    assertThat(reserved).isGreaterThan(whole + AofPreallocation.BYTES);
    write(true, "SET", "a", "3");
    assertThat(increment).hasSize(reserved);
    assertThat(loaded()).isEqualTo(text(0));
    String value = "v".repeat(20_000);
    for (int i = 0; i < 20; i++) {
      write(true, "SET", "b", value);
      assertThat(Files.size(increment))
          .isBetween(whole, whole + stream.size() + AofPreallocation.BYTES);
    }
    assertThat(loaded()).isEqualTo(text(0));
    run(new AofTask.Close(stream.size()));
    assertThat(Files.readAllBytes(increment)).endsWith('\r', '\n');
    assertThat(loaded()).isEqualTo(text(0));
  }

  @Test
  void largeOrUnsyncedBlocksReleaseThePreallocatedSpace() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    Path increment = directory.resolve(NAME + ".1.incr.aof");
    String large = "v".repeat(AofPreallocation.MAX_BLOCK_BYTES);
    for (boolean sync : new boolean[] {true, false}) {
      for (int i = 0; i < AofPreallocator.AFTER_BLOCKS; i++) {
        write(true, "SET", "a", "1");
      }
      assertThat(Files.size(increment)).isGreaterThan(AofPreallocation.BYTES);
      write(sync, "SET", "b", sync ? large : "1");
      assertThat(Files.size(increment)).isLessThan(AofPreallocation.BYTES);
      assertThat(loaded()).isEqualTo(text(0));
    }
  }

  @Test
  void aFinishedIncrementalFileKeepsNoPreallocatedSpace() throws Exception {
    run(new AofTask.Prepare());
    firstChain();
    for (int i = 0; i < AofPreallocator.AFTER_BLOCKS; i++) {
      write(true, "SET", "a", "1");
    }
    AofManifest continued = chain.takeIncrement();
    run(new AofTask.Increment(continued, head(), true));
    assertThat(Files.readAllBytes(directory.resolve(NAME + ".1.incr.aof"))).endsWith('\r', '\n');
    assertThat(loaded()).isEqualTo(text(0));
  }

  @Test
  void reportsWhyAFileCannotBeCreated() throws Exception {
    Path inTheWay = Files.writeString(directory.resolve("file"), "");
    files = new AofFiles(inTheWay.resolve("sub"), NAME, Optional.empty());
    AofTaskResult done = files.run(1, new AofTask.Prepare());
    assertThat(done.failure()).isNotEmpty();
    assertThat(done.syncFailed()).isFalse();
  }

  @Test
  void anIncrementalFileStartsWithSelectForANonZeroDatabase() throws Exception {
    run(new AofTask.Prepare());
    write0(100);
    AofAnnotation.History head =
        new AofAnnotation.History(
            ID, stream.size(), AofAnnotation.NO_ID, AofAnnotation.NO_OFFSET, 1, 3);
    run(new AofTask.Increment(chain.takeIncrement(), head, false));
    Path increment = directory.resolve(NAME + ".1.incr.aof");
    assertThat(Files.readString(increment)).contains("*2\r\n$6\r\nSELECT\r\n$1\r\n3\r\n#VC:");
    assertThat(scan(increment, new ByteArrayOutputStream())).isEqualTo(stream.size());
  }

  private void firstChain() throws Exception {
    String base = chain.takeBase().name();
    AofManifest first = chain.takeIncrement();
    run(new AofTask.Increment(first, head(), false));
    chain.continued(first, 0);
    write("SET", "a", "1");
    assertThat(loaded()).as("nothing is in force").isEmpty();
    writeBase(base);
    AofManifest manifest = chain.rewritten();
    run(new AofTask.Install(manifest, stream.size()));
    chain.installed(manifest, 3);
    assertThat(loaded()).isEqualTo(text(0));
  }

  private void writeBase(String name) throws IOException {
    Files.writeString(directory.resolve(name), "RDB");
    files.onBaseCreated(name);
  }

  private AofTaskResult run(AofTask task) {
    AofTaskResult done = files.run(1, task);
    assertThat(done.failure()).as(task.toString()).isNull();
    return done;
  }

  private void write(String... words) {
    write(false, words);
  }

  private void write(boolean sync, String... words) {
    StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      command.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    byte[] bytes = command.toString().getBytes(StandardCharsets.US_ASCII);
    stream.writeBytes(bytes);
    AofTask.Piece first = new AofTask.Piece(null, bytes, 0, 5);
    AofTask.Piece second = new AofTask.Piece(null, bytes, 5, bytes.length - 5);
    AofTask.Write task =
        new AofTask.Write(
            null,
            -1,
            List.of(first, second),
            stream.size(),
            sync ? AofTask.Fsync.INLINE : AofTask.Fsync.NONE);
    run(task);
    files.prepareNext(task);
  }

  private void write0(int bytes) {
    stream.writeBytes(new byte[bytes]);
  }

  private AofAnnotation.History head() {
    return new AofAnnotation.History(
        ID, stream.size(), AofAnnotation.NO_ID, AofAnnotation.NO_OFFSET, 1, 0);
  }

  private String text(int from) {
    return stream.toString(StandardCharsets.US_ASCII).substring(from);
  }

  /** Returns the commands that a restart would replay after a crash at this moment. */
  private String loaded() throws Exception {
    Path manifest = directory.resolve(AofManifest.fileName(NAME));
    if (!Files.exists(manifest)) {
      return "";
    }
    ByteArrayOutputStream executed = new ByteArrayOutputStream();
    for (AofFile file : AofManifest.parse(Files.readAllBytes(manifest)).toLoad()) {
      Path path = directory.resolve(file.name());
      assertThat(path).exists();
      if (file.kind() == AofFile.Kind.INCREMENT) {
        scan(path, executed);
      }
    }
    return executed.toString(StandardCharsets.US_ASCII);
  }

  private static long scan(Path path, ByteArrayOutputStream executed)
      throws IOException, AofException {
    AofScanner scanner =
        new AofScanner(
            new AofVisitor() {
              @Override
              public void onCommands(byte[] from, int offset, int length, long at, long streamAt) {
                executed.write(from, offset, length);
              }

              @Override
              public void onHistory(AofAnnotation.History history) {
                assertThat(history.replicationId()).isEqualTo(ID);
              }
            },
            0);
    AofScanResult end;
    try (FileChannel channel = FileChannel.open(path)) {
      end = AofReader.read(new AofSource(channel::read, channel.size()), scanner, 0, _ -> {});
    }
    assertThat(scanner.isChecksummed()).isTrue();
    assertThat(end).isInstanceOf(AofScanResult.Complete.class);
    return ((AofScanResult.Complete) end).streamOffset();
  }
}
