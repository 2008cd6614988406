package io.vedette.sentinel.api;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.User;
import io.vedette.auth.file.AclFile;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.auth.login.LoginDirectives.PubSubDefault;
import io.vedette.client.ConnectionFailure;
import io.vedette.control.wire.SettingsReplication;
import io.vedette.runtime.config.Directive;
import io.vedette.transport.BindAddress;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.ConnectionLimiter;
import io.vedette.transport.FileDescriptorBudget.Peers;
import io.vedette.transport.KeepAliveScheduler;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The listening sockets of the Sentinel API with all their clients, on one event loop. Methods may
 * be called from any thread.
 */
public final class SentinelPort implements AutoCloseable {
  private static final String DENIED =
      "DENIED This sentinel is running in protected mode and its default user has no"
          + " password, so it accepts connections only from the loopback interface. Set a"
          + " password with 'requirepass', or set 'protected-mode no'.";

  private final EventLoop loop;
  private final Transport transport;
  private final ApiContext context;
  private final SentinelCommands commands;
  private final List<Channel> listening = new ArrayList<>();
  private volatile Map<String, String> databaseSettings = Map.of();
  private boolean isProtected;
  private long nextSessionId = 1 + ThreadLocalRandom.current().nextInt(16);

  /**
   * @param loop an event loop of the transport
   * @param clockMs monotonic clock in milliseconds
   * @param unixClockMs Unix time in milliseconds
   */
  public SentinelPort(
      EventLoop loop,
      Transport transport,
      ApiIdentity identity,
      SentinelControl control,
      LongSupplier clockMs,
      LongSupplier unixClockMs) {
    this.loop = loop;
    this.transport = transport;
    this.context = context(identity, control, clockMs, unixClockMs);
    this.commands = new SentinelCommands(context);
    applySettings();
  }

  /** Creates the port of a sentinel that monitors plain Redis masters. */
  public SentinelPort(
      EventLoop loop,
      Transport transport,
      ApiIdentity identity,
      RedisSentinelBackend watch,
      LongSupplier clockMs,
      LongSupplier unixClockMs) {
    this.loop = loop;
    this.transport = transport;
    this.context = context(identity, null, clockMs, unixClockMs);
    this.commands = new SentinelCommands(context, watch);
    applySettings();
  }

  private static ApiContext context(
      ApiIdentity identity,
      SentinelControl control,
      LongSupplier clockMs,
      LongSupplier unixClockMs) {
    return new ApiContext(
        identity,
        control,
        new SentinelUsers(identity.password(), clockMs, unixClockMs),
        new Subscribers(),
        clockMs,
        unixClockMs,
        clockMs.getAsLong(),
        new ApiContext.Traffic());
  }

  private <T> T setting(Directive<T> directive) {
    return directive.effectiveValue(databaseSettings, context.identity().settings());
  }

  private void applySettings() {
    context
        .users()
        .all()
        .allChannelsByDefault(setting(LoginDirectives.PUBSUB_DEFAULT) == PubSubDefault.ALLCHANNELS);
    context.users().setMaxDenials(setting(LoginDirectives.ACLLOG_MAX_LEN));
  }

  /** Lets the database-wide settings override those of the configuration file. */
  public void followSettings(SettingsReplication replication) {
    replication.subscribe(
        loop,
        values -> {
          databaseSettings = values;
          applySettings();
        });
  }

  /**
   * Adds a user from the configuration. Call it before {@link #bind}.
   *
   * @throws AccessRuleException if a rule is invalid
   */
  public void addUser(String name, List<String> rules) throws AccessRuleException {
    List<String> all = new ArrayList<>(rules);
    all.addFirst("reset");
    context.users().all().set(name, all);
  }

  /** Loads the users from an {@code aclfile}. Call it before {@link #bind}. */
  public void loadUsers(AclFile file) throws IOException {
    context.users().useFile(file);
  }

  /** Rejects remote clients while no password is set. Call it before {@link #bind}. */
  public void setProtectedMode(boolean isOn) {
    isProtected = isOn;
  }

  /**
   * Listens on the given local addresses.
   *
   * @throws IOException if any address cannot be bound; all are then closed
   */
  public void bind(List<String> hosts, int port) throws IOException {
    try {
      List<BindAddress> addresses = BindAddress.parse(hosts);
      BindAddress.openAll(addresses, host -> open(host, port));
      int tlsPort = Tls.ofMember().port();
      if (tlsPort != 0 && tlsPort != port) {
        BindAddress.openAll(addresses, host -> open(host, tlsPort));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private void open(String host, int port) throws IOException {
    var bound = bootstrap().bind(host, port).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on " + host + ":" + port + ": " + bound.cause().getMessage(),
          bound.cause());
    }
    listening.add(bound.channel());
  }

  private ServerBootstrap bootstrap() {
    KeepAliveScheduler keepAlive =
        new KeepAliveScheduler(transport, () -> setting(ConnectionDirectives.TCP_KEEPALIVE));
    return transport
        .listener(loop)
        .handler(
            new ConnectionLimiter(
                Peers.CLIENTS_AND_CLUSTER, () -> context.traffic().rejectedConnections++))
        .option(ChannelOption.SO_BACKLOG, setting(ConnectionDirectives.TCP_BACKLOG))
        .childHandler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel channel) {
                keepAlive.add(channel);
                accept(channel);
              }
            });
  }

  private void accept(SocketChannel channel) {
    if (context.clients().size() >= context.identity().maxClients()) {
      context.traffic().rejectedConnections++;
      SentinelConnection.reject(channel, ConnectionFailure.MAX_CLIENTS.reply());
      return;
    }
    if (isProtected
        && !context.users().authenticator().isRequired()
        && !channel.remoteAddress().getAddress().isLoopbackAddress()) {
      context.traffic().rejectedConnections++;
      SentinelConnection.reject(channel, DENIED);
      return;
    }
    Tls.ofMember().accept(channel, () -> {});
    channel.pipeline().addLast(new SentinelConnection(nextSessionId++, context, commands));
  }

  /** Keeps this port's ACL users in sync with those of the database. */
  public void replicateUsers(SettingsReplication replication) {
    loop.execute(() -> context.users().setChangeListener(replication::publish));
    replication.subscribe(
        loop,
        rules -> {
          if (context.users().applyRemoteChanges(rules)) {
            context.closeForbidden();
          }
        });
  }

  /**
   * Applies the password and permissions of the database's user {@code default} to all commands
   * except discovery. Only for a sentinel without a password of its own.
   */
  public void setDatabaseDefaultUser(User user) {
    loop.execute(() -> context.users().defaultUserGuard().setDatabaseUser(user));
  }

  /** Replaces the password from the configuration with the database's user {@code default}. */
  public void replaceDefaultUser(User user) {
    loop.execute(() -> {
      if (context.users().replaceDefaultUser(user)) {
        context.closeForbidden();
      }
    });
  }

  /** Lets other cluster processes authenticate with their member passwords. */
  public void admitMembers(Predicate<byte[]> members) {
    loop.execute(() -> context.users().authenticator().admitMembers(members));
  }

  /** Publishes an event to the channel's subscribers. */
  public void publish(String channel, String message) {
    loop.execute(() -> context.clients().publish(channel, message));
  }

  /** Stops listening and closes every client; returns when the listening sockets are closed. */
  @Override
  public void close() {
    for (Channel channel : listening) {
      channel.close().awaitUninterruptibly();
    }
    listening.clear();
    if (!loop.isShuttingDown()) {
      loop.execute(
          () -> List.copyOf(context.clients().all()).forEach(s -> s.wire.closeAfterFlush()));
    }
  }
}
