package io.vedette.node.proxy.config;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.glob.Glob;
import io.vedette.transport.FileDescriptorBudget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Holds the proxy's own settings for CONFIG GET and CONFIG SET. Thread-safe. */
public final class ProxySettings {
  private final Map<String, String> atStart;
  private final ConfigSet changeable =
      new ConfigSet(Directives.of(LoginDirectives.MAXCLIENTS, ProxyDirectives.TIMEOUT));

  private volatile BiConsumer<String, String> database = (name, value) -> {};
  private volatile BiFunction<String, String, CompletableFuture<String>> sentinel =
      (subject, text) ->
          CompletableFuture.failedFuture(
              new IllegalStateException("the proxy has not joined the cluster yet"));

  /**
   * @param atStart all of the proxy's directives as CONFIG GET shows them
   * @param clients the registry to which {@code maxclients} applies
   */
  public ProxySettings(ProxyConfig config, Map<String, String> atStart, ClientRegistry clients) {
    this.atStart = Map.copyOf(atStart);
    changeable.put(LoginDirectives.MAXCLIENTS, config.maxClients());
    changeable.put(ProxyDirectives.TIMEOUT, config.timeoutSeconds());
    changeable.onChange(LoginDirectives.MAXCLIENTS, clients::maxClients);
    FileDescriptorBudget.ofProcess().constrain(changeable, LoginDirectives.MAXCLIENTS);
  }

  /** Sets the callback that publishes database-wide settings to all processes. */
  public void setPublisher(BiConsumer<String, String> way) {
    database = way;
  }

  public void publishSetting(String name, String value) {
    database.accept(name, value);
  }

  public void setSentinelClient(BiFunction<String, String, CompletableFuture<String>> way) {
    sentinel = way;
  }

  /** Asks any sentinel, see {@link io.vedette.control.wire.SentinelClient#ask}. */
  public CompletableFuture<String> querySentinel(String subject, String text) {
    return sentinel.apply(subject, text);
  }

  public int timeoutSeconds() {
    return changeable.get(ProxyDirectives.TIMEOUT);
  }

  /** Whether a lowercase directive name belongs to the proxy rather than the database. */
  public boolean has(String name) {
    return atStart.containsKey(name) || isChangeable(name);
  }

  public boolean isChangeable(String name) {
    return changeable.directives().find(name) != null;
  }

  /** The directives that match a pattern, with their values. */
  public Map<String, String> matching(String pattern) {
    Map<String, String> found = new TreeMap<>(atStart);
    found.putAll(changeable.matching(List.of("*")));
    byte[] glob = pattern.getBytes(StandardCharsets.ISO_8859_1);
    found.keySet().removeIf(name -> !Glob.matches(glob, name.getBytes(StandardCharsets.US_ASCII)));
    return found;
  }

  /**
   * Applies all changes or none.
   *
   * @param namesAndValues alternating names and values of the proxy's own directives
   * @throws InvalidValueException with Redis's error text, without the {@code ERR} prefix
   */
  public void change(List<String> namesAndValues) throws InvalidValueException {
    for (int i = 0; i < namesAndValues.size(); i += 2) {
      if (!isChangeable(namesAndValues.get(i))) {
        throw new InvalidValueException(
            "CONFIG SET failed (possibly related to argument '"
                + namesAndValues.get(i)
                + "') - can't set immutable config");
      }
    }
    changeable.change(namesAndValues, false);
  }
}
