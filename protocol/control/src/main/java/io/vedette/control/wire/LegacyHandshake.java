package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderException;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.control.wire.ControlFrames.Greeting;
import io.vedette.control.wire.MemberSecrets.Secret;
import io.vedette.protocol.topology.Endpoint;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and encrypts a control connection with a process of the previous release, which
 * does not support TLS there. It exists only for rolling upgrades. Delete it, with {@link
 * LegacyFrameCipher}, when upgrades from that release are no longer supported.
 *
 * <p>Each side appends the id of a secret and a nonce to its greeting. Both derive keys from the
 * secret and the two greetings, and send an encrypted proof. The next handler receives the peer's
 * greeting only after that proof. If the peer does not name a shared secret, this handler removes
 * itself, and the next handler decides whether to accept an unauthenticated peer.
 *
 * <p>A greeting with {@link ControlFrames#TLS_VERSION} aborts the handshake, so two processes that
 * support TLS never complete it. Changing the version in transit changes the keys, and the proofs
 * fail.
 */
abstract class LegacyHandshake extends ChannelDuplexHandler {
  private static final int PROOF = 5;
  private static final int REFUSED = 13;
  private static final int NONCE_BYTES = 32;

  private static final Set<Endpoint> LOGGED_PEERS = ConcurrentHashMap.newKeySet();

  private LegacyFrameCipher cipher;

  /** The peer's greeting, held back until its proof arrives. */
  private byte[] unprovenGreeting;

  private boolean isGreetingWritten;
  private boolean hasFailed;

  /** Adds the connecting side to a pipeline that has a {@link FrameDecoder}. */
  static void offer(Channel channel, MemberSecrets secrets) {
    add(channel, new Client(secrets.first()));
  }

  /** Adds the accepting side to a pipeline that has a {@link FrameDecoder}. */
  static void accept(Channel channel, ProcessIdentity self, MemberSecrets secrets, boolean isOpen) {
    add(channel, new Server(self, secrets, isOpen));
  }

  private static void add(Channel channel, LegacyHandshake handler) {
    channel
        .pipeline()
        .addAfter(channel.pipeline().context(FrameDecoder.class).name(), null, handler);
  }

  static boolean isInUse(Channel channel) {
    return channel.pipeline().get(LegacyHandshake.class) != null;
  }

  /** Handles the peer's first frame. */
  abstract void onFirstFrame(ChannelHandlerContext context, byte[] frame) throws IOException;

  /** Handles the greeting that the next handler writes. */
  abstract void writeGreeting(ChannelHandlerContext context, byte[] greeting);

  @Override
  public final void channelRead(ChannelHandlerContext context, Object message) throws IOException {
    if (hasFailed) {
      return;
    }
    // Stays set if an exception leaves this method, so that buffered frames have no effect.
    hasFailed = true;
    byte[] frame = (byte[]) message;
    if (cipher == null) {
      onFirstFrame(context, frame);
    } else {
      context.fireChannelRead(decrypt(frame));
    }
    hasFailed = false;
  }

  /** Returns the plaintext, or the peer's greeting in place of its proof. */
  private byte[] decrypt(byte[] frame) {
    byte[] plaintext;
    try {
      plaintext = cipher.decrypt(frame);
    } catch (GeneralSecurityException e) {
      throw new DecoderException("a frame failed authentication", e);
    }
    if (unprovenGreeting == null) {
      return plaintext;
    }
    byte[] greeting = unprovenGreeting;
    unprovenGreeting = null;
    Endpoint peer = Greeting.of(greeting).control();
    if (LOGGED_PEERS.add(peer)) {
      LoggerFactory.getLogger("Control")
          .info(
              "{} runs an earlier release; control connections with it use the legacy handshake"
                  + " instead of TLS until it is upgraded",
              peer);
    }
    return greeting;
  }

  @Override
  public final void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    ByteBuf buffer = (ByteBuf) message;
    byte[] frame = ByteBufUtil.getBytes(buffer.skipBytes(ControlFrames.LENGTH_BYTES));
    buffer.release();
    if (isGreetingWritten) {
      context.write(FrameHandler.withLength(context.channel(), cipher.encrypt(frame)), promise);
    } else {
      isGreetingWritten = true;
      writeGreeting(context, frame);
      promise.setSuccess();
    }
  }

  final void startEncryption(ChannelHandlerContext context, LegacyFrameCipher keys, byte[] peer) {
    cipher = keys;
    unprovenGreeting = peer;
    send(context, cipher.encrypt(new byte[] {PROOF}));
  }

  final void continueUnencrypted(ChannelHandlerContext context, byte[] frame) {
    context.pipeline().remove(this);
    context.fireChannelRead(frame);
  }

  private static void send(ChannelHandlerContext context, byte[] frame) {
    context.writeAndFlush(FrameHandler.withLength(context.channel(), frame));
  }

  private static WireWriter withSecret(byte[] greeting, Secret secret) {
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    WireWriter out = new WireWriter();
    out.writeBytes(greeting);
    out.writeFixedLong(secret.id());
    out.writeBytes(nonce);
    return out;
  }

  private static void rejectIfTlsCapable(Greeting peer) throws IOException {
    if (peer.version() >= ControlFrames.TLS_VERSION) {
      throw new IOException("the TLS handshake was interrupted, although both sides support TLS");
    }
  }

  private static final class Client extends LegacyHandshake {
    private final Secret secret;
    private byte[] ownGreeting;

    Client(Secret secret) {
      this.secret = secret;
    }

    @Override
    void writeGreeting(ChannelHandlerContext context, byte[] greeting) {
      WireWriter out = withSecret(greeting, secret);
      // Asks the peer to give its reason if it refuses.
      out.writeFixedLong(secret.lineId());
      ownGreeting = out.toByteArray();
      send(context, ownGreeting);
    }

    @Override
    void onFirstFrame(ChannelHandlerContext context, byte[] frame) throws IOException {
      WireReader in = new WireReader(frame);
      if (frame.length > 0 && frame[0] == REFUSED) {
        in.readByte();
        throw new ControlDialer.RefusedException(in.readString());
      }
      Greeting peer = Greeting.read(in);
      if (in.hasMore() && in.readFixedLong() == secret.id()) {
        rejectIfTlsCapable(peer);
        startEncryption(context, LegacyFrameCipher.ofClient(secret, ownGreeting, frame), frame);
      } else {
        continueUnencrypted(context, frame);
      }
    }
  }

  private static final class Server extends LegacyHandshake {
    private final ProcessIdentity self;
    private final MemberSecrets secrets;
    private final boolean isOpen;

    Server(ProcessIdentity self, MemberSecrets secrets, boolean isOpen) {
      this.self = self;
      this.secrets = secrets;
      this.isOpen = isOpen;
    }

    /** Drops the greeting, which was sent before the proof. */
    @Override
    void writeGreeting(ChannelHandlerContext context, byte[] greeting) {}

    @Override
    void onFirstFrame(ChannelHandlerContext context, byte[] frame) throws IOException {
      WireReader in = new WireReader(frame);
      Greeting peer = Greeting.read(in);
      Optional<Secret> shared = Optional.empty();
      if (in.hasMore()) {
        long id = in.readFixedLong();
        in.readBytes(NONCE_BYTES);
        shared = secrets.all().stream().filter(secret -> secret.id() == id).findFirst();
      }
      if (shared.isPresent()) {
        byte[] reply = withSecret(ControlFrames.greeting(self), shared.get()).toByteArray();
        send(context, reply);
        rejectIfTlsCapable(peer);
        startEncryption(context, LegacyFrameCipher.ofServer(shared.get(), frame, reply), frame);
        return;
      }
      if (!isOpen && in.hasMore()) {
        send(context, refusal(in.readFixedLong()));
      }
      continueUnencrypted(context, frame);
    }

    private byte[] refusal(long lineId) {
      boolean isKnown = secrets.all().stream().anyMatch(secret -> secret.lineId() == lineId);
      WireWriter out = new WireWriter();
      out.writeByte(REFUSED);
      out.writeString((isKnown ? TlsRefusal.OTHER_DATABASE : TlsRefusal.OTHER_SECRET).reason());
      return out.toByteArray();
    }
  }
}
