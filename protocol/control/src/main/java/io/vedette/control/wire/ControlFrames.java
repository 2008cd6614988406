package io.vedette.control.wire;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.protocol.topology.Endpoint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Defines the wire format of control connections. A connection starts with a preface, followed by
 * frames. Each frame has a four-byte length, a one-byte kind, and the fields of that kind.
 *
 * <p>In the handshake, the connecting side sends a greeting and the accepting side replies with its
 * own. Each greeting states the highest supported version, and both sides use the lower one.
 * Greetings that identify a secret start an {@link EncryptedSession}, in which each side first
 * sends {@link #PROOF}. Readers ignore unknown frame kinds and trailing bytes, so later versions
 * can add both.
 */
final class ControlFrames {
  /** The first bytes of a connection. */
  static final byte[] PREFACE = "VDCT".getBytes(StandardCharsets.US_ASCII);

  /** The first bytes of a connection of Akka's remoting. */
  static final byte[] REMOTING_PREFACE = "AKKA".getBytes(StandardCharsets.US_ASCII);

  static final int VERSION = 1;
  static final int LENGTH_BYTES = 4;

  /** Longest frame: a topology of thousands of shards has room. */
  static final int MAX_BYTES = 4 << 20;

  static final int GREETING = 1;
  static final int MESSAGE = 2;
  static final int ASK = 3;
  static final int ANSWER = 4;

  /** Has no payload. Its valid encryption proves that the sender is a member. */
  static final int PROOF = 5;

  /** What a process knows of the database's users. */
  static final int USERS = 6;

  /** What it knows of the database's settings. */
  static final int SETTINGS = 7;

  /** A new process wants to take the place of the one that it says this to. */
  static final int SUCCEED = 8;

  /** That process agrees; once it hangs up, its control port is free. */
  static final int YIELD = 9;

  /** Asks for something that people look at. */
  static final int QUESTION = 10;

  /** What there is to say to a {@link #QUESTION}. */
  static final int REPLY = 11;

  /** A request from a process that is not a member yet, answered by a {@link #REPLY}. */
  static final int INQUIRY = 12;

  /** Why a greeting is refused, for those who ask for it there. */
  static final int REFUSED = 13;

  /** The maximum frame size for a peer that has not authenticated. */
  static final int MAX_GREETING_BYTES = 1 << 10;

  /**
   * Who is at an end of a connection.
   *
   * @param control its control address
   * @param incarnation random, of its process
   * @param isProving whether it is about to prove a secret
   * @param secretId which one
   */
  record Greeting(
      int version, Endpoint control, long incarnation, boolean isProving, long secretId) {
    /** Random bytes that make every session another one. */
    static final int NONCE_BYTES = 32;

    static Greeting of(byte[] frame) {
      WireReader in = new WireReader(frame);
      if (in.readByte() != GREETING) {
        throw new MalformedMessageException("expected a handshake frame");
      }
      int version = in.readByte();
      Endpoint control = endpoint(in.readString(), in.readInt());
      long incarnation = in.readFixedLong();
      if (!in.hasMore()) {
        return new Greeting(version, control, incarnation, false, 0);
      }
      long secretId = in.readFixedLong();
      in.readBytes(NONCE_BYTES);
      return new Greeting(version, control, incarnation, true, secretId);
    }

    /** Which line of a file of secrets a {@linkplain #visitorsGreeting visitor} has. */
    static Optional<Long> visitorsLine(byte[] frame) {
      Greeting greeting = of(frame);
      int length = greeting(greeting.control, 0, 0, new byte[NONCE_BYTES]).length;
      return greeting.isProving && frame.length == length + Long.BYTES
          ? Optional.of(ByteBuffer.wrap(frame).getLong(length))
          : Optional.empty();
    }

    private static Endpoint endpoint(String host, int port) {
      try {
        return new Endpoint(host, port);
      } catch (IllegalArgumentException e) {
        throw new MalformedMessageException(e.getMessage());
      }
    }
  }

  private ControlFrames() {}

  static byte[] greeting(Endpoint control, long incarnation) {
    return greetingStart(control, incarnation).toByteArray();
  }

  /** The same of a process that is about to prove a secret. */
  static byte[] greeting(Endpoint control, long incarnation, long secretId, byte[] nonce) {
    WireWriter out = greetingStart(control, incarnation);
    out.writeFixedLong(secretId);
    out.writeBytes(nonce);
    return out.toByteArray();
  }

  /** Extends a greeting to ask the peer for the reason if it rejects the connection. */
  static byte[] visitorsGreeting(byte[] greeting, long lineId) {
    return ByteBuffer.allocate(greeting.length + Long.BYTES).put(greeting).putLong(lineId).array();
  }

  static byte[] refused(String reason) {
    WireWriter out = start(REFUSED);
    out.writeString(reason);
    return out.toByteArray();
  }

  static byte[] inquiry(String subject) {
    WireWriter out = start(INQUIRY);
    out.writeString(subject);
    return out.toByteArray();
  }

  private static WireWriter greetingStart(Endpoint control, long incarnation) {
    WireWriter out = start(GREETING);
    out.writeByte(VERSION);
    out.writeString(control.host());
    out.writeLong(control.port());
    out.writeFixedLong(incarnation);
    return out;
  }

  static byte[] proof() {
    return start(PROOF).toByteArray();
  }

  static byte[] message(Role to, ControlMessage message) {
    WireWriter out = start(MESSAGE);
    out.writeByte(to.ordinal());
    out.writeBytes(MessageCodec.encode(message));
    return out.toByteArray();
  }

  /** Asks for {@link #answer}, which says that everything before it has been read. */
  static byte[] ask() {
    return start(ASK).toByteArray();
  }

  static byte[] answer() {
    return start(ANSWER).toByteArray();
  }

  /**
   * Builds the request of a new process to take over from a running one.
   *
   * @param pid the process id of the new process
   * @param door the path of its socket for client connection handoff; empty if it has none
   */
  static byte[] succeed(long pid, String door) {
    WireWriter out = start(SUCCEED);
    out.writeFixedLong(pid);
    out.writeString(door);
    return out.toByteArray();
  }

  /** The process of that number agrees. */
  static byte[] yield(long pid) {
    WireWriter out = start(YIELD);
    out.writeFixedLong(pid);
    return out.toByteArray();
  }

  /**
   * What a process knows.
   *
   * @param kind {@link #USERS} or {@link #SETTINGS}
   * @param isQuestion whether the other end is to say what it knows
   * @param lines all of it, or none if it only compares
   */
  static byte[] words(int kind, boolean isQuestion, long digest, List<String> lines) {
    WireWriter out = start(kind);
    out.writeBoolean(isQuestion);
    out.writeFixedLong(digest);
    out.writeList(lines, WireWriter::writeString);
    return out.toByteArray();
  }

  /**
   * Asks something.
   *
   * @param id that the reply bears
   * @param text what the subject needs to know
   */
  static byte[] question(long id, String subject, String text) {
    WireWriter out = start(QUESTION);
    out.writeFixedLong(id);
    out.writeString(subject);
    out.writeString(text);
    return out.toByteArray();
  }

  /**
   * Answers.
   *
   * @param isAnswer whether the text is what was asked for, not why there is none
   */
  static byte[] reply(long id, boolean isAnswer, String text) {
    WireWriter out = start(REPLY);
    out.writeFixedLong(id);
    out.writeBoolean(isAnswer);
    out.writeString(text);
    return out.toByteArray();
  }

  private static WireWriter start(int kind) {
    WireWriter out = new WireWriter();
    out.writeByte(kind);
    return out;
  }
}
