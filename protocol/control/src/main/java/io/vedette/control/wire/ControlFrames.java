package io.vedette.control.wire;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import java.nio.charset.StandardCharsets;

/**
 * Defines the wire format of control connections. A connection starts with a TLS handshake or,
 * without TLS, with a preface. Frames follow. Each frame has a four-byte length, a one-byte kind,
 * and the fields of that kind.
 *
 * <p>The connecting side first sends a greeting, and the accepting side replies with its own. The
 * connecting side repeats its greeting when it has learned its database ID. Readers ignore unknown
 * frame kinds and trailing bytes, so later versions can add both.
 */
final class ControlFrames {
  /** The first bytes of a control connection without TLS. */
  static final byte[] PREFACE = "VDCT".getBytes(StandardCharsets.US_ASCII);

  /** The first bytes of an Akka remoting connection without TLS. */
  static final byte[] REMOTING_PREFACE = "AKKA".getBytes(StandardCharsets.US_ASCII);

  private static final int VERSION = 2;

  static final int LENGTH_BYTES = 4;

  /** The maximum frame size, which fits a topology of thousands of shards. */
  static final int MAX_BYTES = 4 << 20;

  /** The maximum frame size for a peer that has not authenticated. */
  static final int MAX_GREETING_BYTES = 1 << 10;

  // The frame kinds. 5 and 13 are not in use.
  static final int GREETING = 1;
  static final int MESSAGE = 2;

  /** Requests a {@link #PONG}, which confirms that all earlier frames have been read. */
  static final int PING = 3;

  static final int PONG = 4;

  /** The sender's copy of the database's users. */
  static final int USERS = 6;

  /** The sender's copy of the database's settings. */
  static final int SETTINGS = 7;

  /** A new process asks to replace the receiver. */
  static final int TAKEOVER = 8;

  /** Accepts a takeover. The sender's control port is free once it closes the connection. */
  static final int TAKEOVER_ACCEPTED = 9;

  /** A status query from a member. */
  static final int QUESTION = 10;

  /** The reply to a {@link #QUESTION} or an {@link #INQUIRY}. */
  static final int REPLY = 11;

  /** A request from a process that is not a member yet. */
  static final int INQUIRY = 12;

  /**
   * Identifies the process at one end of a connection.
   *
   * @param control its control address
   * @param incarnation a random number that changes when the process restarts
   */
  record Greeting(int version, Endpoint control, long incarnation, long databaseId) {
    Greeting inDatabaseOf(Greeting later) {
      return new Greeting(version, control, incarnation, later.databaseId);
    }

    static Greeting of(byte[] frame) {
      WireReader in = new WireReader(frame);
      if (in.readByte() != GREETING) {
        throw new MalformedMessageException("expected a handshake frame");
      }
      try {
        return new Greeting(
            in.readByte(),
            new Endpoint(in.readString(), in.readInt()),
            in.readFixedLong(),
            // Accept an old peer here, so that the error for its first heartbeat names the cause.
            in.hasMore() ? in.readFixedLong() : Topology.NO_ID);
      } catch (IllegalArgumentException e) {
        throw new MalformedMessageException(e.getMessage());
      }
    }
  }

  private ControlFrames() {}

  static byte[] greeting(ProcessIdentity self) {
    WireWriter out = start(GREETING);
    out.writeByte(VERSION);
    out.writeString(self.control().host());
    out.writeLong(self.control().port());
    out.writeFixedLong(self.incarnation());
    out.writeFixedLong(self.database().id());
    return out.toByteArray();
  }

  static byte[] inquiry(String subject) {
    WireWriter out = start(INQUIRY);
    out.writeString(subject);
    return out.toByteArray();
  }

  static byte[] message(Role to, ControlMessage message) {
    WireWriter out = start(MESSAGE);
    out.writeByte(to.ordinal());
    out.writeBytes(MessageCodec.encode(message));
    return out.toByteArray();
  }

  static byte[] ping() {
    return new byte[] {PING};
  }

  /** Builds a ping that also reports that the sender has received nothing recently. */
  static byte[] pingAfterSilence() {
    return new byte[] {PING, 1};
  }

  static byte[] pong() {
    return new byte[] {PONG};
  }

  /**
   * Builds the request of a new process to take over from a running one.
   *
   * @param pid the process id of the new process
   * @param handoffSocket the path of its socket for client connection handoff; empty if it has none
   */
  static byte[] takeover(long pid, String handoffSocket) {
    WireWriter out = start(TAKEOVER);
    out.writeFixedLong(pid);
    out.writeString(handoffSocket);
    return out.toByteArray();
  }

  /** Builds the reply of the running process, which has the given process id. */
  static byte[] takeoverAccepted(long pid) {
    WireWriter out = start(TAKEOVER_ACCEPTED);
    out.writeFixedLong(pid);
    return out.toByteArray();
  }

  /**
   * Builds a query.
   *
   * @param id is repeated in the reply
   * @param text the arguments of the query
   */
  static byte[] queryFrame(long id, String subject, String text) {
    WireWriter out = start(QUESTION);
    out.writeFixedLong(id);
    out.writeString(subject);
    out.writeString(text);
    return out.toByteArray();
  }

  /**
   * Builds the reply to a query.
   *
   * @param isAnswer whether the text is the result; otherwise it is an error message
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
