package io.vedette.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies TLS to the incoming and outgoing connections of this process. Certificates that are
 * replaced, with {@code CONFIG SET} or on disk, apply to all new connections. Thread-safe.
 */
public final class Tls {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** Whether a port accepts plaintext, TLS or both. */
  public enum Entry {
    PLAIN,
    TLS,
    EITHER
  }

  private ConfigSet config;
  private Supplier<Entry> otherPorts;
  private volatile TlsContexts contexts;

  /** The fingerprints of changed files that failed to load; null if there are none. */
  private volatile FileFingerprints unusable;

  private final TlsFailures failures = new TlsFailures();

  /** Computes handshake signatures, which would otherwise block the event loops. */
  private final Executor clientSigner = newSigner("tls");

  /** Signs for the cluster's own connections, both incoming and outgoing. */
  private final Executor clusterSigner = newSigner("tls-cluster");

  private final ThreadLocal<HandshakeThrottle.Queues> queues = new ThreadLocal<>();

  private Tls() {}

  /** Returns an executor whose thread starts with the first task. */
  private static Executor newSigner(String name) {
    return MemberContext.current().newWorker(name);
  }

  public static Tls ofMember() {
    return MemberContext.current().service(Tls.class, Tls::new);
  }

  /**
   * Applies the TLS directives, now and after each CONFIG SET.
   *
   * @param others what ports other than {@code tls-port} accept once a certificate is configured
   * @throws ConfigException if TLS cannot be set up; the message is for the operator
   */
  public void configure(ConfigSet directives, Supplier<Entry> others) throws ConfigException {
    config = directives;
    otherPorts = others;
    try {
      load();
    } catch (IOException e) {
      throw new ConfigException("Failed to configure TLS: " + e.getMessage());
    }
    directives.onApply(TlsDirectives.CONTEXT_DIRECTIVES, this::change);
    directives.onApply(List.of(TlsDirectives.PORT), this::change);
  }

  private void change() throws InvalidValueException {
    try {
      load();
    } catch (IOException e) {
      LOG.warn(
          "Failed to update the TLS configuration; keeping the previous one: {}", e.getMessage());
      throw new InvalidValueException("Unable to update TLS configuration: " + e.getMessage());
    }
  }

  private synchronized void load() throws IOException {
    boolean wanted =
        config.get(TlsDirectives.PORT) != 0
            || config.get(TlsDirectives.REPLICATION)
            || otherPorts.get() != Entry.PLAIN && !config.get(TlsDirectives.CERT_FILE).isEmpty();
    contexts = wanted ? TlsContexts.load(config) : null;
  }

  /** Returns {@code tls-port}; 0 if it is disabled. */
  public int port() {
    return isOff() ? 0 : config.get(TlsDirectives.PORT);
  }

  /**
   * Returns the days until a certificate in use or its CA expires; empty if the process uses no
   * TLS. Changed files are loaded in the background, because heartbeats call this method.
   */
  public OptionalDouble certificateDaysLeft() {
    TlsContexts known = contexts;
    if (known == null) {
      return OptionalDouble.empty();
    }
    changedFiles(known).ifPresent(files -> clientSigner.execute(() -> renew(files)));
    return OptionalDouble.of(known.expiry().daysLeft(Instant.now()));
  }

  private boolean isOff() {
    return contexts == null;
  }

  private TlsContexts fresh() {
    changedFiles(contexts).ifPresent(this::renew);
    return contexts;
  }

  private Optional<FileFingerprints> changedFiles(TlsContexts known) {
    return Optional.of(known.files().renewed())
        .filter(current -> !current.equals(known.files()) && !current.equals(unusable));
  }

  private synchronized void renew(FileFingerprints newUnusable) {
    if (contexts == null || newUnusable.equals(contexts.files()) || newUnusable.equals(unusable)) {
      return; // Another thread has already handled the change.
    }
    try {
      load();
      LOG.info("Reloaded the changed TLS certificates");
    } catch (IOException e) {
      // The files may be partly written, so retry when they change again.
      unusable = newUnusable;
      LOG.warn(
          "The TLS certificate files changed but cannot be loaded; keeping the previous"
              + " certificates: {}",
          e.getMessage());
    }
  }

  /**
   * Sets up TLS for an accepted connection as its port requires. Call it before adding other
   * handlers.
   *
   * @param plain called once the connection is known to be plaintext
   */
  public void accept(Channel accepted, Runnable plain) {
    accept(accepted, entry(accepted), plain);
  }

  /**
   * Sets up TLS for a connection on a port with its own policy.
   *
   * @param entry what the port accepts while the process has a certificate
   */
  public void accept(Channel accepted, Entry entry, Runnable plain) {
    switch (isOff() ? Entry.PLAIN : entry) {
      case PLAIN -> plain.run();
      case TLS -> accepted.pipeline().addFirst(pace(accepted), failures);
      case EITHER -> accepted.pipeline().addFirst(new FirstByte(plain));
    }
  }

  /**
   * Returns the users that a client's certificate names, if a Netty event reports the successful
   * end of its handshake. The list is empty unless {@code tls-auth-clients-user} is set.
   */
  public List<String> certificateUsers(Channel accepted, Object event) {
    if (!(event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess())) {
      return List.of();
    }
    try {
      SSLSession session = accepted.pipeline().get(SslHandler.class).engine().getSession();
      return CertificateUsers.of(
          (X509Certificate) session.getPeerCertificates()[0],
          config.get(TlsDirectives.AUTH_CLIENTS_USER));
    } catch (SSLPeerUnverifiedException _) {
      return List.of();
    }
  }

  private Entry entry(Channel accepted) {
    return accepted.localAddress() instanceof InetSocketAddress here
        ? entryOf(here.getPort())
        : Entry.PLAIN;
  }

  /** Returns what a port of this process accepts. */
  public Entry entryOf(int port) {
    if (isOff()) {
      return Entry.PLAIN;
    }
    return port == config.get(TlsDirectives.PORT) ? Entry.TLS : otherPorts.get();
  }

  /**
   * Encrypts an outgoing connection if {@code tls-replication} is on.
   *
   * @param plain called if the connection stays plaintext
   */
  public void dial(Channel connecting, Runnable plain) {
    if (isOff() || contexts.client() == null) {
      plain.run();
    } else {
      connecting
          .pipeline()
          .addFirst(handler(connecting, fresh().client(), clusterSigner), failures);
    }
  }

  /** Returns the factory for blocking connections to other servers; empty for plaintext. */
  public Optional<SSLSocketFactory> clientSockets() {
    return isOff() || contexts.client() == null
        ? Optional.empty()
        : Optional.of(fresh().clientSockets().get());
  }

  private ChannelHandler pace(Channel accepted) {
    if (queues.get() == null) {
      queues.set(
          new HandshakeThrottle.Queues(
              new HandshakeQueue(accepted.eventLoop(), clientSigner),
              new HandshakeQueue(accepted.eventLoop(), clusterSigner)));
    }
    return new HandshakeThrottle<>(
        queues.get(),
        signer -> {
          SslHandler handler = handler(accepted, fresh().server(), signer);
          // Netty's timeout would include the time in the queue.
          handler.setHandshakeTimeoutMillis(0);
          return handler;
        },
        encryption -> encryption.handshakeFuture().isDone());
  }

  private SslHandler handler(Channel channel, SslContext context, Executor signer) {
    SSLEngine engine = context.newEngine(channel.alloc());
    if (context.isServer()) {
      SSLParameters parameters = engine.getSSLParameters();
      parameters.setUseCipherSuitesOrder(config.get(TlsDirectives.PREFER_SERVER));
      engine.setSSLParameters(parameters);
    }
    return new SslHandler(engine, signer);
  }

  /** Detects TLS from a connection's first byte, and then removes itself from the pipeline. */
  private final class FirstByte extends ChannelInboundHandlerAdapter {
    private final Runnable plain;

    FirstByte(Runnable plain) {
      this.plain = plain;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (ClientHello.isHandshake(bytes)) {
        ChannelPipeline pipeline = context.pipeline();
        pipeline.addAfter(context.name(), null, failures);
        pipeline.addAfter(context.name(), null, pace(context.channel()));
      } else {
        plain.run();
      }
      context.fireChannelRead(message);
      context.pipeline().remove(this);
    }
  }
}
