package io.vedette.cluster.local;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.ClusterProcesses;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterInventory.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code cluster.state} file, which describes a running local cluster with one entry per line.
 * Only its owner can read it, because it contains the initial client password.
 */
public record ClusterStateFile(
    Path dir, int shards, int replicas, String password, List<Running> processes) {
  private static final String FILE = "cluster.state";

  /** A started process. */
  public record Running(ClusterMember member, ProcessId id) {}

  public ClusterStateFile {
    processes = List.copyOf(processes);
  }

  public Address proxy() {
    return members(ProcessRole.PROXY).getFirst().member().address();
  }

  /** The addresses of the Sentinel API. */
  public List<Address> sentinels() {
    return members(ProcessRole.SENTINEL).stream()
        .map(running -> running.member().address())
        .toList();
  }

  /** Returns the credentials and TLS settings for the cluster. */
  public ClientAccess access() {
    return members(ProcessRole.NODE).stream()
        .map(node -> node.member().configFile(dir))
        .filter(Files::exists)
        .findFirst()
        .map(file -> MemberConfiguration.read(file).access(password))
        .orElse(ClientAccess.password(password));
  }

  public ClusterInventory inventory() {
    return new ClusterInventory(
        shards, replicas, processes.stream().map(ClusterStateFile::entry).toList(), access());
  }

  private static ClusterInventory.Entry entry(Running running) {
    ClusterMember member = running.member();
    ProcessId id = running.id();
    Condition halted = id.isAlive() ? Condition.STOPPED : Condition.ENDED;
    return new ClusterInventory.Entry(
        member.role(),
        member.name(),
        member.address(),
        Optional.of(member.httpPort()).filter(port -> port != 0).map(Address::local),
        id.pid(),
        id.isHalted() ? halted : Condition.RUNNING);
  }

  public List<Running> members(ProcessRole role) {
    return processes.stream().filter(running -> running.member().role() == role).toList();
  }

  /** Returns the named processes, or all if the list is empty. Throws for an unknown name. */
  List<ClusterMember> named(List<String> names) {
    List<ClusterMember> all = processes.stream().map(Running::member).toList();
    List<String> known = all.stream().map(ClusterMember::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new ClusterException(
            "unknown process '" + name + "'; choose from " + String.join(", ", known));
      }
    }
    return all.stream().filter(one -> names.isEmpty() || names.contains(one.name())).toList();
  }

  ProcessId idOf(ClusterMember member) {
    return processes.stream()
        .filter(running -> running.member().equals(member))
        .findFirst()
        .orElseThrow()
        .id();
  }

  /** Returns the node that hosts the shard copy at this address. */
  public Optional<Running> nodeAt(Address copy) {
    // The number of shards may have changed since startup.
    return members(ProcessRole.NODE).stream()
        .filter(node ->
            copy.port() >= node.member().port()
                && copy.port() < node.member().port() + Math.max(shards, FreePorts.PORTS_PER_NODE))
        .max(Comparator.comparingInt(node -> node.member().port()));
  }

  /**
   * Returns this state with dead processes replaced by running ones of the same name, however they
   * were started.
   */
  ClusterStateFile with(List<ClusterProcesses.Found> found) {
    ClusterStateFile current = this;
    for (ClusterProcesses.Found one : found) {
      for (Running known : processes) {
        if (known.member().name().equals(one.name()) && !known.id().isAlive()) {
          current = current.withRestarted(new Running(known.member(), one.id()));
        }
      }
    }
    return current;
  }

  /** Returns this state with the given processes marked as not started. */
  ClusterStateFile withoutIds(Set<ProcessId> foreign) {
    List<Running> all = new ArrayList<>(processes);
    all.replaceAll(
        one -> foreign.contains(one.id()) ? new Running(one.member(), ProcessId.NONE) : one);
    return new ClusterStateFile(dir, shards, replicas, password, all);
  }

  /** Returns a copy with an additional process that has not started yet. */
  ClusterStateFile withAdded(ClusterMember member) {
    List<Running> all = new ArrayList<>(processes);
    all.add(new Running(member, ProcessId.NONE));
    return new ClusterStateFile(dir, shards, replicas, password, all);
  }

  ClusterStateFile withRestarted(Running restarted) {
    List<Running> all = new ArrayList<>(processes);
    all.replaceAll(one -> one.member().equals(restarted.member()) ? restarted : one);
    return new ClusterStateFile(dir, shards, replicas, password, all);
  }

  ClusterStateFile without(String name) {
    return new ClusterStateFile(
        dir,
        shards,
        replicas,
        password,
        processes.stream().filter(one -> !one.member().name().equals(name)).toList());
  }

  /** Replaces the file atomically. */
  public void save() throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("version 1");
    lines.add("shards " + shards);
    lines.add("replicas " + replicas);
    lines.add("password " + password);
    for (Running running : processes) {
      ClusterMember member = running.member();
      lines.add(
          String.format(
              Locale.ROOT,
              "process %s %s %d %d %d %d %d",
              member.role().command(),
              member.name(),
              member.port(),
              member.controlPort(),
              running.id().pid(),
              running.id().startTicks(),
              member.httpPort()));
    }
    PrivateFile.write(dir.resolve(FILE), lines);
  }

  static void delete(Path dir) throws IOException {
    Files.deleteIfExists(dir.resolve(FILE));
  }

  /** Reads the state file in the directory; empty if there is none. */
  public static Optional<ClusterStateFile> load(Path dir) {
    List<String> lines;
    try {
      lines = Files.readAllLines(dir.resolve(FILE));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new ClusterException("cannot read " + dir.resolve(FILE) + ": " + e.getMessage(), e);
    }
    try {
      return Optional.of(parse(dir, lines));
    } catch (RuntimeException e) {
      throw new ClusterException(dir.resolve(FILE) + " is damaged: " + e.getMessage(), e);
    }
  }

  private static ClusterStateFile parse(Path dir, List<String> lines) {
    int shards = 0;
    int replicas = 0;
    String password = "";
    List<Running> processes = new ArrayList<>();
    for (String line : lines) {
      String[] word = line.split(" ", 2);
      switch (word[0]) {
        case "version" -> {
          if (!word[1].equals("1")) {
            throw new IllegalArgumentException("unsupported version " + word[1]);
          }
        }
        case "shards" -> shards = Integer.parseInt(word[1]);
        case "replicas" -> replicas = Integer.parseInt(word[1]);
        case "password" -> password = word[1];
        case "process" -> processes.add(parseProcess(word[1].split(" ")));
        default -> throw new IllegalArgumentException("unknown line '" + line + "'");
      }
    }
    return new ClusterStateFile(dir, shards, replicas, password, processes);
  }

  private static Running parseProcess(String[] word) {
    return new Running(
        new ClusterMember(
            ProcessRole.of(word[0]),
            word[1],
            Integer.parseInt(word[2]),
            Integer.parseInt(word[3]),
            word.length > 6 ? Integer.parseInt(word[6]) : 0),
        new ProcessId(Long.parseLong(word[4]), Long.parseLong(word[5])));
  }
}
