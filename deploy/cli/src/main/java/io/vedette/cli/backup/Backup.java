package io.vedette.cli.backup;

import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.protocol.rdb.RdbException;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.runtime.file.DurableFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Creates or verifies a backup directory. */
public final class Backup {
  private static final int BUFFER_BYTES = 256 * 1024;

  /** A shard to copy. */
  public record Source(String shard, String slots, Address address) {}

  private final Path directory;
  private final Consumer<String> progress;

  public Backup(Path directory, Consumer<String> progress) {
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Copies every source into the directory, which must not contain a backup yet. Each file gets its
   * final name only when it is completely on disk. The manifest is written last.
   */
  public BackupManifest make(List<Source> sources, ClientAccess access)
      throws IOException, BackupException {
    Files.createDirectories(directory);
    if (Files.exists(directory.resolve(BackupManifest.NAME))) {
      throw new BackupException(
          directory + " already contains a backup; use a separate directory for each backup");
    }
    List<BackupFile> files = new ArrayList<>();
    for (Source source : sources) {
      files.add(copy(source, access));
    }
    BackupManifest manifest = new BackupManifest(files);
    DurableFile.replace(
        directory.resolve(BackupManifest.NAME),
        temporary(BackupManifest.NAME),
        ByteBuffer.wrap(manifest.toBytes()));
    return manifest;
  }

  private BackupFile copy(Source source, ClientAccess access) throws IOException, BackupException {
    String name = (source.shard().equals("-") ? "dump" : source.shard()) + ".rdb";
    try (SnapshotFetch fetch = new SnapshotFetch(source.address(), access);
        Fresh fresh = new Fresh(name)) {
      SnapshotFetch.Fetched fetched = fetch.fetch(fresh.out);
      fresh.finish();
      progress.accept(
          String.format(
              Locale.ROOT,
              "%s: %d keys, %d bytes from %s at offset %d",
              name,
              fetched.keys(),
              fetched.bytes(),
              source.address(),
              fetched.position().offsetBytes()));
      return new BackupFile(
          name,
          source.shard(),
          source.slots(),
          fetched.bytes(),
          fetched.sha256(),
          fetched.position().replicationId(),
          fetched.position().offsetBytes());
    }
  }

  /** Reads every file of the backup; throws what is wrong with the first bad one. */
  public BackupManifest verify() throws IOException, BackupException {
    Path file = directory.resolve(BackupManifest.NAME);
    if (!Files.isRegularFile(file)) {
      throw new BackupException("no backup found in " + directory);
    }
    BackupManifest manifest = BackupManifest.parse(Files.readAllBytes(file));
    for (BackupFile one : manifest.files()) {
      verify(one);
      progress.accept(one.name() + ": OK");
    }
    return manifest;
  }

  private void verify(BackupFile file) throws IOException, BackupException {
    Path path = directory.resolve(file.name());
    if (!Files.isRegularFile(path)) {
      throw new BackupException(file.name() + " is missing");
    }
    if (Files.size(path) != file.bytes()) {
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "%s has %d bytes instead of %d",
              file.name(),
              Files.size(path),
              file.bytes()));
    }
    RdbReader reader =
        new RdbReader(new RdbCheck(System.currentTimeMillis(), new SnapshotFetch.Silent()));
    MessageDigest digest = Sha256.begin();
    String problem = null;
    byte[] piece = new byte[BUFFER_BYTES];
    try (var in = Files.newInputStream(path)) {
      for (int length = in.read(piece); length > 0; length = in.read(piece)) {
        digest.update(piece, 0, length);
        problem = problem == null ? feed(reader, piece, length) : problem;
      }
    }
    if (!Sha256.end(digest).equals(file.sha256())) {
      throw new BackupException(
          "the SHA-256 checksum of " + file.name() + " does not match the manifest");
    }
    problem = problem == null && !reader.isComplete() ? "unexpected end of file" : problem;
    if (problem != null) {
      throw new BackupException(file.name() + " cannot be loaded: " + problem);
    }
  }

  /** What is wrong in the RDB; null: nothing. */
  private static String feed(RdbReader reader, byte[] piece, int length) {
    try {
      reader.feed(piece, 0, length);
      return null;
    } catch (RdbException e) {
      return e.getMessage();
    }
  }

  private Path temporary(String name) {
    return directory.resolve("." + name + ".part");
  }

  /** A file that gets its name when it is complete and on disk; before, closing deletes it. */
  private final class Fresh implements AutoCloseable {
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private final OutputStream out;

    Fresh(String name) throws IOException {
      target = directory.resolve(name);
      temporary = temporary(name);
      channel =
          FileChannel.open(
              temporary,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE);
      out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
    }

    void finish() throws IOException {
      out.flush();
      channel.force(true);
      DurableFile.install(temporary, target);
    }

    @Override
    public void close() throws IOException {
      channel.close();
      Files.deleteIfExists(temporary);
    }
  }
}
