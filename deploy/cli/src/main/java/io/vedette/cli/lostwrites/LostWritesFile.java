package io.vedette.cli.lostwrites;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.protocol.aof.AofCommandSplitter;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.AofSource;
import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.protocol.aof.RepeatedWrites;
import io.vedette.protocol.resp.CommandBatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** A file with the writes that one shard copy lost on one occasion. */
public record LostWritesFile(Path path, LostWritesHeader head) {
  /** The search depth, enough for data/node/shard/lost-writes/file in a cluster directory. */
  private static final int DEPTH = 6;

  /** Returns all lost-writes files under a directory, oldest first. */
  public static List<LostWritesFile> below(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try {
      return Directories.dataFiles(directory, DEPTH).stream()
          .filter(LostWritesFile::isLostWritesFile)
          .map(LostWritesFile::read)
          .sorted(Comparator.comparing((LostWritesFile file) -> file.head.at()))
          .toList();
    } catch (IOException e) {
      throw new ClusterException("cannot list " + directory + ": " + e.getMessage(), e);
    }
  }

  private static boolean isLostWritesFile(Path file) {
    Path directory = file.toAbsolutePath().getParent();
    return file.toString().endsWith(LostWritesHeader.SUFFIX)
        && directory != null
        && directory.endsWith(LostWritesHeader.DIRECTORY);
  }

  /** Reads a file's header. */
  public static LostWritesFile read(Path path) {
    try (InputStream in = Files.newInputStream(path)) {
      return new LostWritesFile(
          path, LostWritesHeader.parse(in.readNBytes(LostWritesHeader.MAX_BYTES)));
    } catch (IOException | AofException e) {
      throw new ClusterException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  /** Drops files contained in another file, since several copies can lose the same writes. */
  public static List<LostWritesFile> distinct(List<LostWritesFile> files) {
    List<LostWritesFile> distinct = new ArrayList<>();
    for (LostWritesFile file : files) {
      if (files.stream().noneMatch(other -> other != file && other.covers(file, files))) {
        distinct.add(file);
      }
    }
    return distinct;
  }

  private boolean covers(LostWritesFile other, List<LostWritesFile> order) {
    boolean same =
        head.history().equals(other.head.history())
            && head.sharedBytes() == other.head.sharedBytes()
            && head.missingBytes() <= other.head.missingBytes();
    long more = head.reachedBytes() - other.head.reachedBytes();
    if (same
        && more == 0
        && head.isLostToOtherSite() != other.head.isLostToOtherSite()
        && head.missingBytes() == other.head.missingBytes()) {
      // Only the master's file names the cause.
      return head.isLostToOtherSite();
    }
    return same && (more > 0 || more == 0 && order.indexOf(this) < order.indexOf(other));
  }

  /** Identifies the shard copy by the last two components of its directory's path. */
  public String copy() {
    Path directory = path.toAbsolutePath().normalize().getParent().getParent();
    int names = directory.getNameCount();
    return names == 0 ? "/" : directory.subpath(Math.max(0, names - 2), names).toString();
  }

  /** Returns the shard's name, if the file is in a node's data directory. */
  public String shard() {
    Path directory = path.toAbsolutePath().normalize().getParent().getParent();
    return directory.getNameCount() == 0 ? "" : directory.getFileName().toString();
  }

  /** Returns the file name without its extension, by which users select the file. */
  public String name() {
    String name = path.getFileName().toString();
    return name.substring(0, name.length() - LostWritesHeader.SUFFIX.length());
  }

  /** Reads the list of the writes that the cluster repeats by itself. */
  List<RepeatedWrites.Range> repeated() {
    if (head.repeatedPosition() == 0) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(path)) {
      in.skipNBytes(head.repeatedPosition());
      // A proxy or a coordinator repeats writes only within its own cluster.
      return RepeatedWrites.parse(in.readAllBytes()).ranges().stream()
          .filter(range -> range.group() == RepeatedWrites.MIGRATION || !head.isLostToOtherSite())
          .toList();
    } catch (IOException | AofException e) {
      throw new ClusterException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  /** Passes the writes to the listener in order. */
  public void each(Consumer<LostWrite> listener) {
    try (FileChannel channel = FileChannel.open(path)) {
      AofReader.read(
          new AofSource(channel::read, channel.size()),
          new AofScanner(new AofCommandSplitter(new Writes(listener), 0), 0),
          0,
          _ -> {});
    } catch (IOException | AofException e) {
      throw new ClusterException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  private static final class Writes implements AofCommandSplitter.Listener {
    private final Consumer<LostWrite> listener;
    private int number;
    private long seconds = -1;

    Writes(Consumer<LostWrite> listener) {
      this.listener = listener;
    }

    @Override
    public void timestamp(long unixSeconds) {
      seconds = unixSeconds;
    }

    @Override
    public void command(CommandBatch batch, int command, int database, long streamOffset) {
      LostWrite write = LostWrite.of(number, seconds, database, batch, command);
      if (!write.arguments().getFirst().equalsIgnoreCase("select")) {
        number++;
        listener.accept(write);
      }
    }
  }
}
