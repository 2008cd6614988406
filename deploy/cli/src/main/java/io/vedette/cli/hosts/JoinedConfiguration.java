package io.vedette.cli.hosts;

import io.vedette.cluster.ClusterException;
import io.vedette.control.SharedConfiguration;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigTokenizer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The configuration of a process on a joining host: a copy from an existing process of the same
 * role, with the host-specific directives replaced.
 *
 * @param theirs configuration of the existing process
 * @param host the name or address at which other hosts reach the new one
 * @param directory the new host's configuration directory
 * @param name name of the new process
 * @param zone the availability zone of the new host; empty for none
 */
record JoinedConfiguration(
    SharedConfiguration theirs, String host, Path directory, String name, String zone) {
  private static final String ANYWHERE = "bind * -::*";

  /** Directives that only the operator can adapt to the new host. They are commented out. */
  private static final Pattern EXTERNAL_ADDRESS =
      Pattern.compile(
          "cluster-announce-.*|(proxy-)?announce-(client-host|port|replica-port)|sentinel");

  /**
   * @param voters the control addresses of the voting sentinels
   */
  List<String> lines(List<Endpoint> voters) {
    List<String> lines = new ArrayList<>();
    boolean isAnnounced = HostNames.isAddress(host);
    List<Endpoint> sentinels = new ArrayList<>(voters);
    if (isSentinel()) {
      Endpoint self = new Endpoint(host, Integer.parseInt(theirValue("control-port").getFirst()));
      if (!sentinels.contains(self)) {
        sentinels.add(self);
      }
    }
    for (String line : theirs.lines()) {
      List<String> words = ConfigTokenizer.split(line).orElse(List.of());
      String directive = words.isEmpty() ? "" : words.getFirst().toLowerCase(Locale.ROOT);
      switch (directive) {
        case "name" -> lines.add("name " + name);
        case "sentinels" ->
            lines.add(
                "sentinels "
                    + sentinels.stream().map(Endpoint::toString).collect(Collectors.joining(" ")));
        case "quorum" ->
            lines.add("quorum " + quorum(Integer.parseInt(words.getLast()), sentinels.size()));
        case "announce-host", "announce-ip" -> {
          lines.add(directive + " " + host);
          isAnnounced = true;
        }
        case "availability-zone" -> {
          if (zone.isEmpty() && !words.getLast().isEmpty()) {
            throw new ClusterException(
                "the cluster uses availability zones; name this host's zone with --zone");
          }
        }
        case "bind" -> lines.add(bind(words));
        default ->
            lines.add(EXTERNAL_ADDRESS.matcher(directive).matches() ? "# " + line : moved(line));
      }
    }
    if (!isAnnounced) {
      lines.add((isSentinel() ? "announce-ip " : "announce-host ") + host);
    }
    if (!zone.isEmpty()) {
      lines.add(HostPlan.zoneLine(zone));
    }
    return lines;
  }

  private boolean isSentinel() {
    return name.startsWith("sentinel-");
  }

  /** Returns the quorum for the new sentinel count. A majority quorum stays a majority. */
  private int quorum(int theirQuorum, int sentinels) {
    return theirQuorum == theirValue("sentinels").size() / 2 + 1
        ? sentinels / 2 + 1
        : Math.min(theirQuorum, sentinels);
  }

  private List<String> theirValue(String directive) {
    return theirs.lines().stream()
        .flatMap(line -> ConfigTokenizer.split(line).stream())
        .filter(words -> words.size() > 1 && words.getFirst().equalsIgnoreCase(directive))
        .map(words -> words.subList(1, words.size()))
        .reduce((_, last) -> last)
        .orElseThrow(() ->
            new ClusterException(
                "cannot copy the configuration of "
                    + theirs.host()
                    + ": its file does not set '"
                    + directive
                    + "'"));
  }

  private String bind(List<String> words) {
    if (!words.contains(theirs.host())) {
      return String.join(" ", words);
    }
    return HostNames.isAddress(host)
        ? String.join(
            " ", words.stream().map(one -> one.equals(theirs.host()) ? host : one).toList())
        : ANYWHERE;
  }

  /** Rewrites paths in the configuration directory for the new host. */
  private String moved(String line) {
    return line.replace(theirs.directory() + "/", directory + "/");
  }
}
