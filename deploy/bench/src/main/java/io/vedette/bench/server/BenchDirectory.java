package io.vedette.bench.server;

import io.vedette.cluster.Directories;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The temporary directory of a benchmark, in which it starts its servers. {@link #close} deletes
 * it.
 */
public final class BenchDirectory implements AutoCloseable {
  private final Launcher launcher;
  private final Path directory;
  private final Consumer<String> progress;

  public BenchDirectory(Launcher launcher, Consumer<String> progress) throws IOException {
    this.launcher = launcher;
    this.directory = Files.createTempDirectory("vedette-bench");
    this.progress = progress;
  }

  public Path resolve(String name) {
    return directory.resolve(name);
  }

  /** Starts {@code vedette server} in the named subdirectory, which may already contain data. */
  public BenchServer vedette(String name, String... directives) {
    return BenchServer.vedette(launcher, resolve(name), directives);
  }

  /** Starts {@code redis-server} in the named subdirectory. */
  public BenchServer redis(String name, String... directives) {
    return peer("redis-server", name, directives);
  }

  /** Starts the given {@code redis-server} or {@code valkey-server} program. */
  public BenchServer peer(String program, String name, String... directives) {
    return BenchServer.redis(program, resolve(name), directives);
  }

  /** Starts a Vedette cluster with one shard. */
  public BenchTarget vedetteCluster(String name) {
    return BenchCluster.vedette(launcher, resolve(name), progress);
  }

  /** Starts twemproxy in front of a master of the given program and its replicas. */
  public BenchTarget peerCluster(String program, String twemproxy, String name) {
    return BenchCluster.peer(program, twemproxy, resolve(name));
  }

  @Override
  public void close() {
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      progress.accept("cannot delete some files in " + directory + ": " + e.getMessage());
    }
  }
}
