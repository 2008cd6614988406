package io.vedette.node.proxy.config;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.auth.login.LoginDirectives.PubSubDefault;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.glob.Glob;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.FileDescriptorBudget;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds the proxy's own settings for CONFIG, and its view of the database-wide ones. Thread-safe.
 */
public final class ProxySettings {
  /**
   * The nodes' directives that a proxy also applies to its own clients. CONFIG GET and SET go to
   * the nodes, and a database-wide value overrides the proxy's file.
   */
  private static final Directives SHARED_WITH_NODES =
      Directives.of(
          ConnectionDirectives.TCP_KEEPALIVE,
          ConnectionDirectives.QUERY_BUFFER_LIMIT,
          ConnectionDirectives.PROTO_MAX_BULK_LEN,
          LoginDirectives.PUBSUB_DEFAULT,
          LoginDirectives.ACLLOG_MAX_LEN);

  private final Map<String, String> atStart;
  private final ClientRegistry clients;
  private final ConfigSet changeable =
      new ConfigSet(Directives.of(LoginDirectives.MAXCLIENTS, ConnectionDirectives.TIMEOUT));

  /** The database-wide settings, including this proxy's changes that are still being published. */
  private final Map<String, String> stored = new HashMap<>();

  private volatile int keepAliveSeconds;
  private volatile long maxCommandBytes;
  private volatile RespLimits requestLimits;
  private Map<String, Long> knownRemovalCounts = Map.of();
  private BiConsumer<String, String> publisher = (_, _) -> {};
  private BiConsumer<String, String> remover = (_, _) -> {};
  private volatile Supplier<CompletableFuture<Void>> delivery =
      () -> CompletableFuture.completedFuture(null);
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
    this.clients = clients;
    changeable.put(LoginDirectives.MAXCLIENTS, config.maxClients());
    changeable.put(ConnectionDirectives.TIMEOUT, config.timeoutSeconds());
    changeable.onChange(LoginDirectives.MAXCLIENTS, clients::maxClients);
    FileDescriptorBudget.ofProcess().constrain(changeable, LoginDirectives.MAXCLIENTS);
    applyShared();
  }

  private void applyShared() {
    keepAliveSeconds = shared(ConnectionDirectives.TCP_KEEPALIVE);
    maxCommandBytes = shared(ConnectionDirectives.QUERY_BUFFER_LIMIT);
    requestLimits =
        new RespLimits(
            shared(ConnectionDirectives.PROTO_MAX_BULK_LEN).intValue(), Integer.MAX_VALUE);
    clients.denialLog().maxEntries(shared(LoginDirectives.ACLLOG_MAX_LEN));
  }

  private synchronized <T> T shared(Directive<T> directive) {
    return directive.effectiveValue(stored, atStart);
  }

  /** Sets the callbacks that change and remove a database-wide setting in all processes. */
  public synchronized void setPublishers(
      BiConsumer<String, String> onChange, BiConsumer<String, String> onRemoval) {
    publisher = onChange;
    remover = onRemoval;
  }

  /** Sets the action that {@link #deliverChanges} runs. */
  public void setDelivery(Supplier<CompletableFuture<Void>> action) {
    delivery = action;
  }

  /** See {@link io.vedette.control.wire.SettingsReplication#deliver}. */
  public CompletableFuture<Void> deliverChanges() {
    return delivery.get();
  }

  /**
   * Runs a task while no setting is being published, so that an outdated notification cannot undo
   * one.
   */
  public synchronized void runExclusively(Runnable task) {
    task.run();
  }

  /**
   * Applies the database-wide values of the proxy's directives, and logs those that it cannot
   * apply.
   *
   * @param removalCounts reveal the removal of a value that arrived only from a peer proxy
   */
  public synchronized void onDatabaseSettings(
      Map<String, String> settings, Map<String, Long> removalCounts, Consumer<String> log) {
    for (Directive<?> directive : changeable.directives().all()) {
      String name = directive.name();
      String key = SettingOverrides.PROXY_PREFIX + name;
      String value = settings.get(key);
      if (Objects.equals(value, stored.get(key))
          && Objects.equals(removalCounts.get(key), knownRemovalCounts.get(key))) {
        continue;
      }
      try {
        if (value == null) {
          changeable.revert(name);
        } else {
          changeable.change(List.of(name, value), false);
        }
      } catch (InvalidValueException e) {
        log.accept("Cannot apply the database-wide change of " + name + ": " + e.getMessage());
      }
    }
    stored.clear();
    stored.putAll(settings);
    applyShared();
    knownRemovalCounts = Map.copyOf(removalCounts);
  }

  public synchronized void publishSetting(String name, String value) {
    stored.put(name, value);
    applyShared();
    publisher.accept(name, value);
  }

  /** Removes a database-wide setting. Its tombstone stores the fallback value. */
  public synchronized void removeSetting(String name, String fallback) {
    stored.remove(name);
    applyShared();
    remover.accept(name, fallback);
  }

  public synchronized boolean isOverriddenOnNodes(String name) {
    return stored.containsKey(name);
  }

  /** See {@link SettingOverrides#list}. */
  public synchronized Map<String, String> overrides(Predicate<String> isListed) {
    return SettingOverrides.list(stored, isListed);
  }

  /** Like {@link #change}, and also stores the values for proxies that start later. */
  public synchronized void override(List<String> namesAndValues) throws InvalidValueException {
    change(namesAndValues);
    for (int i = 0; i < namesAndValues.size(); i += 2) {
      publishSetting(
          SettingOverrides.PROXY_PREFIX + namesAndValues.get(i), namesAndValues.get(i + 1));
    }
  }

  /**
   * Returns a {@linkplain #isChangeable changeable} directive to its configured value on all
   * proxies.
   */
  public synchronized void removeOverride(String name) throws InvalidValueException {
    changeable.revert(name);
    removeSetting(SettingOverrides.PROXY_PREFIX + name, matching(name).get(name));
  }

  public void setSentinelClient(BiFunction<String, String, CompletableFuture<String>> way) {
    sentinel = way;
  }

  /** Asks any sentinel, see {@link io.vedette.control.wire.SentinelClient#ask}. */
  public CompletableFuture<String> querySentinel(String subject, String text) {
    return sentinel.apply(subject, text);
  }

  /** Returns {@code client-query-buffer-limit}. */
  public long maxCommandBytes() {
    return maxCommandBytes;
  }

  /** Returns the limits of an authenticated client. */
  public RespLimits requestLimits() {
    return requestLimits;
  }

  public boolean hasAllChannelsByDefault() {
    return shared(LoginDirectives.PUBSUB_DEFAULT) == PubSubDefault.ALLCHANNELS;
  }

  public int keepAliveSeconds() {
    return keepAliveSeconds;
  }

  public int timeoutSeconds() {
    return changeable.get(ConnectionDirectives.TIMEOUT);
  }

  /** Whether a lowercase directive name belongs to the proxy rather than the database. */
  public boolean has(String name) {
    return atStart.containsKey(name) && SHARED_WITH_NODES.find(name) == null || isChangeable(name);
  }

  public boolean isChangeable(String name) {
    return changeable.directives().find(name) != null;
  }

  /** The directives that match a pattern, with their values. */
  public synchronized Map<String, String> matching(String pattern) {
    Map<String, String> found = new TreeMap<>(atStart);
    for (Directive<?> directive : SHARED_WITH_NODES.all()) {
      if (isShownByNodes(directive)) {
        found.remove(directive.name());
      }
    }
    found.putAll(changeable.matching(List.of("*")));
    byte[] glob = pattern.getBytes(StandardCharsets.ISO_8859_1);
    found.keySet().removeIf(name -> !Glob.matches(glob, name.getBytes(StandardCharsets.US_ASCII)));
    return found;
  }

  /** A size limit that the proxy does not lower may still be lower in the nodes' files. */
  private boolean isShownByNodes(Directive<?> directive) {
    boolean isSizeLimit =
        directive == ConnectionDirectives.QUERY_BUFFER_LIMIT
            || directive == ConnectionDirectives.PROTO_MAX_BULK_LEN;
    return stored.containsKey(directive.name())
        || isSizeLimit && shared(directive).equals(directive.defaultValue());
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
