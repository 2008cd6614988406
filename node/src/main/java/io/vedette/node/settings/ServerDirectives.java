package io.vedette.node.settings;

import io.vedette.node.machine.OomScore;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.store.command.CommandRename;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.tls.TlsDirectives;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Directives that apply only to a standalone {@code server}. In a cluster, the node and the
 * sentinels determine these settings.
 */
public final class ServerDirectives {
  public static final Directive<Optional<Endpoint>> REPLICAOF =
      Directive.of("replicaof", new MasterType(), Optional.<Endpoint>empty())
          .alias("slaveof")
          .immutable();
  public static final Directive<Path> DIR =
      Directive.of("dir", new DirectoryType(), DirectoryType.WORKING_DIRECTORY).guarded();
  public static final Directive<OomScore.Mode> OOM_SCORE_ADJ =
      Directive.choice("oom-score-adj", OomScore.Mode.NO);
  public static final Directive<List<Integer>> OOM_SCORE_ADJ_VALUES =
      Directive.of("oom-score-adj-values", new ScoresType(), List.of(0, 200, 800));

  /** Defaults to all addresses, as in redis-server, restricted by {@code protected-mode}. */
  public static final Directive<List<String>> BIND = Directive.texts("bind", "*", "-::*");

  /** 0 disables the plain TCP port. */
  public static final Directive<Integer> PORT =
      Directive.integer("port", ConnectionDirectives.DEFAULT_PORT, 0, 65_535);

  /** Empty for no Unix domain socket. */
  public static final Directive<String> UNIXSOCKET = Directive.text("unixsocket", "").immutable();

  public static final Directive<Integer> UNIXSOCKETPERM =
      Directive.of("unixsocketperm", new PermissionsType(), 0).immutable();

  /** A Valkey directive. */
  public static final Directive<String> UNIXSOCKETGROUP =
      Directive.text("unixsocketgroup", "").immutable().unlisted();

  public static final Directive<List<CommandRename>> RENAME_COMMAND =
      Directive.of("rename-command", new CommandRenamesType(), List.<CommandRename>of())
          .onlyInFiles();

  private ServerDirectives() {}

  public static List<Directive<?>> all() {
    List<Directive<?>> own =
        List.of(
            REPLICAOF,
            DIR,
            OOM_SCORE_ADJ,
            OOM_SCORE_ADJ_VALUES,
            BIND,
            PORT,
            UNIXSOCKET,
            UNIXSOCKETPERM,
            UNIXSOCKETGROUP,
            RENAME_COMMAND);
    return Stream.concat(own.stream(), ServiceDirectives.ALL.stream()).toList();
  }

  /** The port under which a master and its sentinels know this server. */
  public static int announcedPort(ConfigSet config) {
    return TlsDirectives.announcedPort(config, config.get(PORT));
  }

  /** Parses file permissions in octal. */
  private static final class PermissionsType implements DirectiveType<Integer> {
    private static final int MAX_VALUE = 0777;

    @Override
    public Integer parse(List<String> arguments, Integer current) throws InvalidValueException {
      try {
        String text = arguments.getFirst();
        int value = text.isEmpty() ? 0 : Integer.parseInt(text, 8);
        if (value >= 0 && value <= MAX_VALUE) {
          return value;
        }
      } catch (NumberFormatException e) {
        throw new InvalidValueException("argument couldn't be parsed as an octal number");
      }
      throw new InvalidValueException("argument must be between 0 and 777 inclusive");
    }

    @Override
    public List<String> format(Integer value) {
      return List.of(Integer.toOctalString(value));
    }
  }

  /** Parses three OOM scores: for a master, a replica and a child process. */
  private static final class ScoresType implements DirectiveType<List<Integer>> {
    private static final int MAX_VALUE = 2000;

    @Override
    public List<Integer> parse(List<String> arguments, List<Integer> current)
        throws InvalidValueException {
      if (arguments.size() != 3) {
        throw new InvalidValueException("wrong number of arguments");
      }
      try {
        List<Integer> scores = arguments.stream().map(Integer::valueOf).toList();
        if (scores.stream().allMatch(score -> Math.abs(score) <= MAX_VALUE)) {
          return scores;
        }
      } catch (NumberFormatException _) {
        // Reported below, with Redis's error text.
      }
      throw new InvalidValueException(
          "Invalid oom-score-adj-values, elements must be between -2000 and 2000.");
    }

    @Override
    public List<String> format(List<Integer> value) {
      return value.stream().map(String::valueOf).toList();
    }

    @Override
    public boolean allowsMultipleArguments() {
      return true;
    }
  }

  /** Parses {@code host port} or {@code no one}. */
  private static final class MasterType implements DirectiveType<Optional<Endpoint>> {
    @Override
    public Optional<Endpoint> parse(List<String> arguments, Optional<Endpoint> current)
        throws InvalidValueException {
      if (arguments.size() != 2) {
        throw new InvalidValueException("wrong number of arguments");
      }
      if (arguments.get(0).equalsIgnoreCase("no") && arguments.get(1).equalsIgnoreCase("one")) {
        return Optional.empty();
      }
      try {
        return Optional.of(new Endpoint(arguments.get(0), Integer.parseInt(arguments.get(1))));
      } catch (IllegalArgumentException e) {
        throw new InvalidValueException("Invalid master port");
      }
    }

    @Override
    public List<String> format(Optional<Endpoint> value) {
      return value.map(at -> List.of(at.host(), Integer.toString(at.port()))).orElse(List.of());
    }

    @Override
    public boolean allowsMultipleArguments() {
      return true;
    }
  }
}
