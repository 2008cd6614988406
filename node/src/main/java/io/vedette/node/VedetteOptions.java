package io.vedette.node;

import io.vedette.http.WebDirectives;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.transport.tls.TlsDirectives;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Immutable options for an embedded server, expressed as redis.conf directives. */
public final class VedetteOptions {
  private static final String LOOPBACK = "127.0.0.1";

  /** Directives that affect the whole process, which belongs to the embedding application. */
  private static final List<Directive<?>> PROCESS_DIRECTIVES =
      Stream.concat(
              TlsDirectives.all().stream(),
              Stream.of(
                  WebDirectives.PORT,
                  WebDirectives.OPEN,
                  Watchdog.EXIT,
                  ServiceDirectives.LOGLEVEL,
                  ServiceDirectives.LOGFILE,
                  ServiceDirectives.SYSLOG_ENABLED,
                  ServiceDirectives.SYSLOG_IDENT,
                  ServiceDirectives.SYSLOG_FACILITY,
                  ServiceDirectives.PIDFILE,
                  ServiceDirectives.DAEMONIZE,
                  ServiceDirectives.SUPERVISED,
                  ServerDirectives.OOM_SCORE_ADJ,
                  ServerDirectives.OOM_SCORE_ADJ_VALUES))
          .toList();

  private final List<String> arguments;

  /** Creates the default options, as used by {@link Vedette#start}. */
  public VedetteOptions() {
    this(List.of());
  }

  private VedetteOptions(List<String> arguments) {
    this.arguments = arguments;
  }

  /**
   * Returns a copy with one more directive.
   *
   * @param values the directive's arguments
   */
  public VedetteOptions with(String directive, String... values) {
    List<String> more = new ArrayList<>(arguments);
    more.add("--" + directive);
    more.addAll(List.of(values));
    return new VedetteOptions(List.copyOf(more));
  }

  /**
   * Starts a server and waits until it is ready.
   *
   * @throws IllegalArgumentException if a directive is unknown, invalid or process-wide
   * @throws IllegalStateException if the server cannot start
   */
  public Vedette start() {
    NettyRequirement.check(VedetteOptions.class.getClassLoader());
    ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));
    try {
      config.load(CommandLine.parse(arguments).read(InputStream.nullInputStream()));
      CopyDirectives.check(config);
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    for (Directive<?> directive : PROCESS_DIRECTIVES) {
      if (config.isExplicitlySet(directive)) {
        throw new IllegalArgumentException(unsupportedMessage(directive));
      }
      config.onApply(
          List.of(directive),
          () -> {
            throw new InvalidValueException(unsupportedMessage(directive));
          });
    }
    config.warnings().forEach(LoggerFactory.getLogger(Vedette.class)::warn);
    try {
      return start(config).awaitServing();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof VedetteOptions options && arguments.equals(options.arguments);
  }

  @Override
  public int hashCode() {
    return arguments.hashCode();
  }

  private static Vedette start(ConfigSet config) throws Exception {
    if (!config.isExplicitlySet(ServerDirectives.BIND)) {
      config.put(ServerDirectives.BIND, List.of(LOOPBACK));
    }
    if (config.isExplicitlySet(ServerDirectives.DIR)) {
      return new Vedette(config, Optional.empty());
    }
    Path directory = Files.createTempDirectory("vedette-");
    config.put(ServerDirectives.DIR, directory);
    try {
      return new Vedette(config, Optional.of(directory));
    } catch (Exception e) {
      Files.deleteIfExists(directory);
      throw e;
    }
  }

  private static String unsupportedMessage(Directive<?> directive) {
    return "'"
        + directive.name()
        + "' affects the whole process and cannot be set on an embedded server; use"
        + " 'vedette server' instead";
  }
}
