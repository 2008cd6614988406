package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads and verifies a complete backup. */
public record StoredBackup(BackupStorage storage, BackupManifest manifest) {
  /** The users, in the format of {@code aclfile}. */
  static final String USERS = "users.acl";

  /** The database-wide settings, in the format of a configuration file. */
  static final String SETTINGS = "settings.conf";

  private static final int BUFFER_BYTES = 256 * 1024;

  public static StoredBackup open(BackupStorage storage) throws IOException, BackupException {
    try {
      return new StoredBackup(storage, BackupManifest.parse(storage.read(BackupManifest.NAME)));
    } catch (NoSuchFileException _) {
      throw new BackupException(
          storage.list().contains(BackupInventory.OWNER)
              ? storage
                  + " is the destination of scheduled backups; name one of the backups that 'vedette backup --list' shows"
              : "no backup found in " + storage);
    }
  }

  /** Returns one {@code user NAME RULE ...} line per user; none if the backup has no users. */
  public List<String> users() throws IOException, BackupException {
    return attachment(USERS).lines().toList();
  }

  /** Returns the database-wide settings that had been set, by directive. */
  public Map<String, String> settings() throws IOException, BackupException {
    Map<String, String> settings = new TreeMap<>();
    try {
      ConfigReader.readText(SETTINGS, attachment(SETTINGS))
          .forEach(line -> settings.put(line.name(), String.join(" ", line.arguments())));
    } catch (ConfigException e) {
      throw new BackupException(e.getMessage());
    }
    return settings;
  }

  private String attachment(String name) throws IOException, BackupException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    if (manifest.attachments().containsKey(name)) {
      copy(name, content);
    }
    return content.toString(StandardCharsets.UTF_8);
  }

  /** Returns the SHA-256 of every file in the manifest, by name. */
  Map<String, String> checksums() {
    Map<String, String> checksums = new TreeMap<>(manifest.attachments());
    manifest.files().forEach(file -> checksums.put(file.name(), file.sha256()));
    return checksums;
  }

  /**
   * Copies a file of the manifest.
   *
   * @throws BackupException if the file is missing or has a wrong checksum
   */
  public void copy(String name, OutputStream to) throws IOException, BackupException {
    MessageDigest digest = Sha256.begin();
    try (InputStream in = new DigestInputStream(open(name), digest)) {
      in.transferTo(to);
    }
    requireChecksum(name, Sha256.end(digest), checksums().get(name));
  }

  /** Reads every file, and checks the checksums, the RDB structure and the cut. */
  public void verify(Consumer<String> progress) throws IOException, BackupException {
    for (BackupFile file : manifest.files()) {
      verify(file);
      progress.accept(file.name() + ": OK");
    }
    verifyMetadata();
  }

  /** Checks the attachments and the cut. Reads only the beginning of each RDB file. */
  public void verifyMetadata() throws IOException, BackupException {
    for (String name : manifest.attachments().keySet()) {
      attachment(name);
    }
    CutCheck cut = new CutCheck(manifest);
    byte[] buffer = new byte[BUFFER_BYTES];
    for (BackupFile file : manifest.files()) {
      RdbCheck check = new RdbCheck(0, cut.listenerFor(file));
      RdbReader reader = new RdbReader(check);
      try (InputStream in = open(file.name())) {
        // The auxiliary fields precede the keys.
        for (int length; check.keys() == 0 && (length = in.read(buffer)) > 0; ) {
          requireLoadable(file, feed(reader, buffer, length));
        }
      }
    }
    cut.verify();
  }

  /** Compares the content of a file with the manifest while the caller reads it. */
  public static final class Checksum {
    private final BackupFile file;
    private final MessageDigest digest = Sha256.begin();
    private long bytes;

    public Checksum(BackupFile file) {
      this.file = file;
    }

    public void update(byte[] buffer, int length) {
      bytes += length;
      digest.update(buffer, 0, length);
    }

    /** Must be called at the end of the file. */
    public void verify() throws BackupException {
      if (bytes != file.bytes()) {
        throw new BackupException(
            file.name() + " has " + bytes + " bytes instead of " + file.bytes());
      }
      requireChecksum(file.name(), Sha256.end(digest), file.sha256());
    }
  }

  private void verify(BackupFile file) throws IOException, BackupException {
    RdbReader reader = new RdbReader(new RdbCheck(System.currentTimeMillis(), (_, _) -> {}));
    Checksum checksum = new Checksum(file);
    String problem = null;
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = open(file.name())) {
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        checksum.update(buffer, length);
        problem = problem == null ? feed(reader, buffer, length) : problem;
      }
    }
    checksum.verify();
    requireLoadable(
        file, problem == null && !reader.isComplete() ? "unexpected end of file" : problem);
  }

  private static void requireLoadable(BackupFile file, String problem) throws BackupException {
    if (problem != null) {
      throw new BackupException(file.name() + " cannot be loaded: " + problem);
    }
  }

  private InputStream open(String name) throws IOException, BackupException {
    try {
      return storage.open(name);
    } catch (NoSuchFileException _) {
      throw new BackupException(name + " is missing");
    }
  }

  private static void requireChecksum(String name, String actual, String expected)
      throws BackupException {
    if (!actual.equals(expected)) {
      throw new BackupException("the SHA-256 checksum of " + name + " does not match the manifest");
    }
  }

  /** Returns the error in the RDB, or null. */
  private static String feed(RdbReader reader, byte[] buffer, int length) {
    try {
      reader.feed(buffer, 0, length);
      return null;
    } catch (RdbException e) {
      return e.getMessage();
    }
  }
}
