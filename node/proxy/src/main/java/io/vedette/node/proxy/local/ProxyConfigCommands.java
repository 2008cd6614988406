package io.vedette.node.proxy.local;

import io.vedette.control.BackupQueries;
import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.config.DatabaseDirectives;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.gather.ConfigOverlay;
import io.vedette.node.proxy.gather.NodeBroadcast;
import io.vedette.node.proxy.gather.NodeBroadcast.Publisher;
import io.vedette.node.proxy.gather.Scatter;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.runtime.config.InvalidValueException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Implements CONFIG in the proxy. The proxy's own directives are read and changed locally; requests
 * for other directives are forwarded to the nodes. There is one instance per event loop.
 */
final class ProxyConfigCommands {
  /**
   * Directives that only privileged clients may change on a node. The proxy refuses them, because a
   * node cannot identify the client behind it.
   */
  static final Set<String> GUARDED = Set.of("dir", "dbfilename", "masteruser");

  private static final String MAXMEMORY = "maxmemory";

  private final ProxyCore core;
  private final ProxySettings own;
  private final DatabaseDirectives databaseDirectives;
  private final CommandCounter commands;
  private final Scatter scatter;
  private final ClusterSizeCommands size;
  private final Executor loop;

  ProxyConfigCommands(
      ProxyCore core,
      ProxySettings own,
      DatabaseDirectives databaseDirectives,
      CommandCounter commands,
      Executor loop) {
    this.loop = loop;
    this.size = new ClusterSizeCommands(core, own, loop);
    this.core = core;
    this.own = own;
    this.databaseDirectives = databaseDirectives;
    this.commands = commands;
    this.scatter = new Scatter(core);
  }

  void run(LocalCall call) {
    switch (call.spec().ownName()) {
      case "get" -> get(call);
      case "set" -> set(call);
      case "overrides" -> listOverrides(call);
      case "unset" -> unset(call);
      case "rewrite" -> atEveryNode(call, Optional.empty());
      case "resetstat" -> resetStatistics(call);
      default -> help(call);
    }
  }

  private void get(LocalCall call) {
    List<String> names = new ArrayList<>();
    for (int i = 2; i < call.arguments(); i++) {
      names.add(call.latin1(i).toLowerCase(Locale.ROOT));
    }
    if (DatabaseSize.NAMES.containsAll(names)) {
      size.get(call, names);
      return;
    }
    if (names.stream().allMatch(BackupQueries::isSetting)) {
      size.getBackupSettings(call, names);
      return;
    }
    Map<String, String> found = new TreeMap<>();
    boolean areAllProxySettings = true;
    for (String pattern : names) {
      areAllProxySettings &= own.has(pattern);
      found.putAll(own.matching(pattern));
    }
    if (areAllProxySettings) {
      ReplyBuffer out = call.out();
      out.map(found.size());
      found.forEach((name, value) -> {
        out.bulk(name);
        out.bulk(value);
      });
    } else {
      ConfigOverlay.ask(core, call.session(), request(call), found);
    }
  }

  private void set(LocalCall call) {
    List<String> pairs = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (int i = 2; i < call.arguments(); i++) {
      boolean isName = i % 2 == 0;
      pairs.add(isName ? call.latin1(i).toLowerCase(Locale.ROOT) : call.latin1(i));
      if (isName) {
        names.add(pairs.getLast());
      }
    }
    long ours = names.stream().filter(own::has).count();
    if (pairs.size() % 2 != 0) {
      call.error("ERR syntax error");
    } else if (names.stream().anyMatch(BackupQueries::isSetting)) {
      size.setBackupSettings(call, pairs);
    } else if (names.size() == 1 && DatabaseSize.NAMES.contains(names.getFirst())) {
      size.set(call, names.getFirst(), pairs.getLast());
    } else if (names.stream().anyMatch(DatabaseSize.NAMES::contains)) {
      call.error(
          "ERR CONFIG SET cannot combine 'shards', 'replicas' or 'nodes' with other"
              + " parameters: set one at a time");
    } else if (ours == names.size()) {
      change(call, pairs);
    } else if (ours > 0) {
      call.error(
          "ERR CONFIG SET cannot combine proxy directives with node directives: set them"
              + " in separate commands");
    } else if (names.stream().anyMatch(GUARDED::contains)) {
      call.error("ERR CONFIG SET failed - can't set protected config through the proxy");
    } else if (names.contains(MAXMEMORY)) {
      String value = pairs.get(2 * names.indexOf(MAXMEMORY) + 1);
      byte[] check = CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.CHECK, MAXMEMORY, value);
      NodeBroadcast.checkAndAsk(core, call.session(), check, request(call), publishAction(pairs));
    } else {
      atEveryNode(call, publishAction(pairs));
    }
  }

  /**
   * Returns an action that publishes the settings database-wide, also for nodes that join later;
   * empty if any of them is node-local.
   */
  private Optional<Publisher> publishAction(List<String> pairs) {
    Map<String, String> shared = new TreeMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      String value = pairs.get(i + 1);
      databaseDirectives.nameOf(pairs.get(i)).ifPresent(name -> shared.put(name, value));
    }
    // A node-local setting is not stored database-wide, so it must reach every node now.
    return shared.size() * 2 < pairs.size()
        ? Optional.empty()
        : Optional.of(delivering(_ -> shared.forEach(own::publishSetting)));
  }

  private Publisher delivering(Consumer<byte[]> publish) {
    return (reply, onDelivered) -> {
      publish.accept(reply);
      CompletableFuture<Void> delivered = own.deliverChanges();
      if (delivered.isDone()) {
        onDelivered.run();
      } else {
        delivered.thenRunAsync(onDelivered, loop);
      }
    };
  }

  private void change(LocalCall call, List<String> pairs) {
    try {
      if (call.session() == null) {
        // The client's own proxy stores the values.
        own.change(pairs);
      } else {
        own.override(pairs);
      }
      call.out().ok();
    } catch (InvalidValueException e) {
      call.error("ERR " + e.getMessage());
    }
  }

  private void listOverrides(LocalCall call) {
    Map<String, String> found =
        own.overrides(name ->
            databaseDirectives.nameOf(name).isPresent() || BackupQueries.SETTINGS.contains(name));
    call.out().map(found.size());
    found.forEach((name, value) -> {
      call.out().bulk(name);
      call.out().bulk(value.getBytes(StandardCharsets.ISO_8859_1));
    });
  }

  private void unset(LocalCall call) {
    String name = call.latin1(2).toLowerCase(Locale.ROOT);
    if (BackupQueries.SETTINGS.contains(name)) {
      size.unsetBackupSetting(call, name);
    } else if (own.isChangeable(name)) {
      unsetOnProxies(call, name);
    } else {
      databaseDirectives
          .nameOf(name)
          .ifPresentOrElse(
              canonical -> unsetOnNodes(call, canonical),
              () ->
                  call.error(
                      "ERR not a setting that CONFIG UNSET can remove; CONFIG OVERRIDES lists them"));
    }
  }

  private void unsetOnProxies(LocalCall call, String name) {
    try {
      own.removeOverride(name);
    } catch (InvalidValueException e) {
      call.error("ERR " + e.getMessage());
      return;
    }
    // CONFIG SET through a sentinel changes the nodes' directive of the same name.
    if (own.isOverriddenOnNodes(name)) {
      unsetOnNodes(call, name);
    } else {
      call.out().ok();
      DelayedReply.until(own.deliverChanges(), call, loop);
    }
  }

  private void unsetOnNodes(LocalCall call, String name) {
    NodeBroadcast.ask(
        core,
        call.session(),
        CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.UNSET, name),
        Optional.of(
            delivering(
                reply -> own.removeSetting(name, ReplyBytes.textOf(reply, 0).split(" ", 2)[1]))));
  }

  private void resetStatistics(LocalCall call) {
    commands.reset();
    scatter.all(call.session(), call.batch(), call.command(), call.spec(), null);
  }

  private void atEveryNode(LocalCall call, Optional<Publisher> publishAction) {
    NodeBroadcast.ask(core, call.session(), request(call), publishAction);
  }

  private byte[] request(LocalCall call) {
    return core.request(call.batch(), call.command()).toByteArray();
  }

  private static void help(LocalCall call) {
    HelpReply.write(
        call.out(),
        "config",
        "GET <pattern> [<pattern> ...]",
        "    Return parameters matching the glob-like <pattern> and their values.",
        "SET <directive> <value> [<directive> <value> ...]",
        "    Set directives on all proxies or on all nodes.",
        "OVERRIDES",
        "    Return the values from CONFIG SET that override the configuration files.",
        "UNSET <directive>",
        "    Remove an override, so that the configuration files apply again.",
        "RESETSTAT",
        "    Reset statistics reported by the INFO command.",
        "REWRITE",
        "    Rewrite the configuration file of every node with the current values.");
  }
}
