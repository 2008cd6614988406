package io.vedette.cli.importer;

import io.vedette.cli.importer.SettingsComparison.Advisory;
import io.vedette.cli.importer.SettingsComparison.Copyable;
import io.vedette.cli.importer.SettingsComparison.Finding;
import io.vedette.cli.importer.SettingsComparison.Server;
import io.vedette.cli.importer.SettingsComparison.Uncopyable;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports the users and settings that differ on the target, and copies them on request. */
final class SettingsImport {
  private final ImportContext context;
  private final Set<Finding> reported = new HashSet<>();
  private final Set<String> copied = new HashSet<>();

  SettingsImport(ImportContext context) {
    this.context = context;
  }

  /**
   * Copies the users and checks the settings, so that a rejection stops the import before it loads
   * any data.
   */
  void runBeforeData() {
    run(false);
    if (isRedisCluster(context.source().masters().getFirst().client())
        && !isRedisCluster(context.target())
        && context.target().call("CONFIG", "GET", "cluster-clients").items().stream()
            .noneMatch(value -> value.is("yes"))) {
      context.report(
          "warning: the source is a Redis Cluster, and its clients need 'cluster-clients yes' on the target's nodes");
    }
    List<Reply> policy = context.target().call("CONFIG", "GET", "maxmemory-policy").items();
    if (policy.size() == 2 && !policy.getLast().text().equals("noeviction")) {
      context.report(
          "warning: the target has maxmemory-policy %s, so it evicts keys if it is too small; with"
              + " noeviction, the import reports that instead",
          policy.getLast().text());
    }
  }

  /**
   * Compares again, and also copies the settings. During the load, an eviction policy would let a
   * full target drop keys instead of reporting an error.
   */
  void runAfterData() {
    run(true);
    // Only a cluster has this command, and a cluster saves the changes itself.
    if (context.options().copiesSettings()
        && context.target().call("CONFIG", "OVERRIDES") instanceof Reply.Failure) {
      context.report(
          "warning: a standalone target loses copied users and settings when it restarts; run"
              + " CONFIG REWRITE there, and ACL SAVE if it has an aclfile");
    }
  }

  private static boolean isRedisCluster(ReconnectingClient server) {
    return "1".equals(server.call("INFO", "cluster").infoFields().get("cluster_enabled"));
  }

  private void run(boolean hasData) {
    List<Server> masters = context.source().masters().stream().map(m -> read(m.client())).toList();
    Server target = read(context.target());
    List<String> failures = new ArrayList<>();
    for (Finding finding : SettingsComparison.compareUsers(masters, target, reservedUsers())) {
      if (context.options().checksOnly()
          && context.options().copiesSettings()
          && finding instanceof Copyable) {
        reportOnce(finding, "%s; it is copied before the data");
      } else {
        handle(finding, true, failures);
      }
    }
    for (Finding finding : SettingsComparison.compareSettings(masters, target)) {
      handle(finding, hasData, failures);
    }
    if (!failures.isEmpty()) {
      throw new ClusterException(
          "cannot copy the users and settings: "
              + String.join("; ", failures)
              + "; the source still accepts writes; correct the cause, or configure the target"
              + " yourself and omit --copy-settings");
    }
  }

  private void handle(Finding finding, boolean isDue, List<String> failures) {
    boolean copies = context.options().copiesSettings();
    switch (finding) {
      case Copyable difference when copies && isDue -> copy(difference, failures);
      case Copyable difference when copies -> {
        reportOnce(finding, "%s; it is copied after the data");
        check(difference, failures);
      }
      case Copyable _ -> reportOnce(finding, "warning: %s; --copy-settings copies it");
      case Uncopyable _ when copies -> failures.add(finding.message());
      case Uncopyable _, Advisory _ -> reportOnce(finding, "warning: %s");
    }
  }

  private void reportOnce(Finding finding, String format) {
    if (reported.add(finding)) {
      context.report(format, finding.message());
    }
  }

  /**
   * CONFIG SET is atomic and names its first invalid value, so a second, invalid one makes it a dry
   * run.
   */
  private void check(Copyable setting, List<String> failures) {
    List<String> command = new ArrayList<>(setting.command());
    command.addAll(List.of("maxmemory-samples", "-1"));
    if (context.target().ask(0, List.of(command)).getFirst() instanceof Reply.Failure(String error)
        && (error.contains("'" + setting.subject() + "'")
            || Refusal.parse(error).is(ErrorCode.NOPERM))) {
      failures.add(SettingsComparison.describeRejection(setting, error));
    }
  }

  private void copy(Copyable difference, List<String> failures) {
    Reply reply = context.target().ask(0, List.of(difference.command())).getFirst();
    if (reply instanceof Reply.Failure(String error)) {
      failures.add(SettingsComparison.describeRejection(difference, error));
    } else if (copied.add(difference.subject())) {
      context.report("copied %s", difference.subject());
    }
  }

  private Set<String> reservedUsers() {
    ReconnectingClient target = context.target();
    Set<String> users = new HashSet<>(List.of("default", target.call("ACL", "WHOAMI").text()));
    target.endpoint().access().logins().forEach(login -> users.add(login.user()));
    target.call("CONFIG", "GET", "masteruser").fields().values().forEach(u -> users.add(u.text()));
    return users;
  }

  private static Server read(ReconnectingClient server) {
    Map<String, Reply> settings = new HashMap<>();
    for (String name : SettingsComparison.DIRECTIVES) {
      settings.put(name, server.call("CONFIG", "GET", name));
    }
    return new Server(server.call("ACL", "LIST"), settings);
  }
}
