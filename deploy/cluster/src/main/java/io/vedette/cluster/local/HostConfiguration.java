package io.vedette.cluster.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The configuration directory of a host that runs a cluster's processes as services. */
public record HostConfiguration(Path dir) {
  public static final HostConfiguration INSTALLED = new HostConfiguration(Path.of("/etc/vedette"));

  /** Returns the sentinel's file, also if this user may not look into the directory. */
  public Optional<Path> sentinelFile() {
    boolean isHidden = Files.isDirectory(dir) && !Files.isExecutable(dir);
    return Optional.of(dir.resolve("sentinel.conf")).filter(it -> isHidden || Files.exists(it));
  }

  /** Returns how to reach this host's cluster; empty if the host belongs to none. */
  public Optional<String> advice() {
    return sentinelFile()
        .map(file -> "--config " + file)
        .or(() ->
            Stream.of("node.conf", "proxy.conf")
                .map(dir::resolve)
                .filter(Files::exists)
                .findFirst()
                .map(file -> "--config " + file + " --sentinel HOST:PORT"))
        .map(options ->
            "this host belongs to the cluster in "
                + dir
                + ": select it with "
                + options
                + ", and use systemctl and journalctl for its processes");
  }
}
