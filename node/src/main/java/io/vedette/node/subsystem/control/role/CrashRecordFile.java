package io.vedette.node.subsystem.control.role;

import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps a {@link CrashRecord} from a file in shared memory, which a reboot empties. */
public final class CrashRecordFile {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  /**
   * Used if it exists, because a container's own shared memory ends with each run and holds
   * secrets.
   */
  private static final Path CONTAINER_VOLUME = Path.of("/run/vedette-crash-records");

  private CrashRecordFile() {}

  /** Opens the record of a shard copy. Without shared memory, the record ends with this process. */
  public static CrashRecord open(String node, Path directory) {
    String key = node + "\n" + directory.toAbsolutePath().normalize();
    if (MemberContext.current() instanceof EmbeddedContext member) {
      return new CrashRecord(
          member.sharedMemory().computeIfAbsent(key, _ -> ByteBuffer.allocate(CrashRecord.BYTES)),
          () -> member.sharedMemory().remove(key));
    }
    Path parent = Files.isDirectory(CONTAINER_VOLUME) ? CONTAINER_VOLUME : SHARED_MEMORY;
    String name = "vedette-" + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    try {
      if (Files.notExists(parent)) {
        // macOS has no tmpfs. After a reboot, a file on disk can be outdated, so it gets a new
        // name.
        Path own = Path.of(System.getProperty("java.io.tmpdir"));
        return map(own.resolve(name + "-" + readMacBootId()), own);
      }
      if (!Files.getFileStore(parent).type().equals("tmpfs")) {
        throw new IOException("not a tmpfs");
      }
      return map(parent.resolve(name), Path.of("/proc/self/task"));
    } catch (IOException e) {
      LOG.info(
          "Cannot use {}, so a crash of this process will count as a power failure: {}",
          parent.resolve(name),
          e.toString());
      return new CrashRecord(ByteBuffer.allocate(CrashRecord.BYTES), () -> {});
    }
  }

  private static UUID readMacBootId() throws IOException {
    Process sysctl = new ProcessBuilder("sysctl", "-n", "kern.bootsessionuuid").start();
    try (BufferedReader output = sysctl.inputReader()) {
      return UUID.fromString(output.readAllAsString().strip());
    } catch (IllegalArgumentException _) {
      throw new IOException("the system has neither that directory nor a boot session ID");
    }
  }

  private static CrashRecord map(Path file, Path ownedByUser) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file,
            Set.of(
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      // Any user can create files in the directory.
      if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(ownedByUser))) {
        throw new IOException("another user owns the file");
      }
      if (channel.size() < CrashRecord.BYTES) {
        // A full file system fails here, and not with a signal on the first store.
        channel.write(ByteBuffer.allocate(CrashRecord.BYTES), 0);
      }
      return new CrashRecord(
          channel.map(FileChannel.MapMode.READ_WRITE, 0, CrashRecord.BYTES), () -> delete(file));
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("Could not delete {}: {}", file, e.toString());
    }
  }
}
