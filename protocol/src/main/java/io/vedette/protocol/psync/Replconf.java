package io.vedette.protocol.psync;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** One option of a {@code REPLCONF} command. */
public sealed interface Replconf {
  /** {@code listening-port}: the port on which the replica listens. */
  record ListeningPort(int port) implements Replconf {}

  /** {@code ip-address}: the address that the replica announces. */
  record IpAddress(String address) implements Replconf {}

  /** {@code version}: the release of Valkey whose snapshots the replica reads. */
  record ValkeyVersion(int major) implements Replconf {}

  /** {@code capa}: a capability of the replica, in lowercase. Unknown ones are ignored. */
  record Capability(String name) implements Replconf {}

  /**
   * {@code ack} and {@code fack}: the applied offset, and the fsynced offset or -1. Has no reply.
   */
  record Acknowledge(long appliedBytes, long fsyncedBytes) implements Replconf {}

  /** {@code getack}: the master requests an immediate acknowledgment. */
  record GetAck() implements Replconf {}

  /** {@code rdb-only}: the peer wants a snapshot and no stream. */
  record RdbOnly(boolean enabled) implements Replconf {}

  /** {@code rdb-filter-only}: requests a snapshot without keys, optionally with functions. */
  record RdbFilter(boolean functions) implements Replconf {}

  /** {@code vedette-epoch}: the newest epoch that the replica knows. */
  record KnownEpoch(long epoch) implements Replconf {}

  /** {@code vedette-copy}: the replica's run id, used to detect replication loops. */
  record CopyId(String runId) implements Replconf {}

  /** {@code capa vedette-node:NAME}: the node that hosts the replica. */
  record NodeName(String node) implements Replconf {}

  /** {@code vedette-slots}: the peer is not a replica, and requests only these slots. */
  record Slots(SlotSet slots, KeyPlacement placement) implements Replconf {

    /** Returns the option's value: the slots, and any rules in hexadecimal after a semicolon. */
    public String value() {
      byte[] rules = placement.toString().getBytes(StandardCharsets.UTF_8);
      return slots + (placement.hasRules() ? ";" + HexFormat.of().formatHex(rules) : "");
    }
  }

  /**
   * {@code vedette-cut}: the snapshot is for a consistent backup at this Unix time, and must start
   * at once.
   */
  record AtCut(long timeMs) implements Replconf {}

  /** {@code vedette-history}: the replica's replication histories and their end offsets. */
  record KnownHistory(String path) implements Replconf {}

  /** An invalid option, with the error message without its leading {@code -}. */
  record Refused(String error) implements Replconf {}

  /**
   * Name of the option that carries the epoch between Vedette copies; the answer is a {@link
   * MasterEpoch}.
   */
  String EPOCH_OPTION = "vedette-epoch";

  /**
   * The capability of a replica that can store cross-shard transaction locks and commit records
   * (data format 4).
   */
  String TRANSACTIONS = "vedette-transactions";

  /** The capability to acknowledge each piece of the stream after {@code GETACK EACH}. */
  String ACK_EACH_CAPABILITY = "vedette-each";

  /** The capability by which an archiver declares that it is not a replica. */
  String ARCHIVER = "vedette-archiver";

  /** Precedes the node's name in a capability, which earlier releases ignore. */
  String NODE_PREFIX = "vedette-node:";

  /** Name of the option that carries a shard copy's run id. */
  String COPY_OPTION = "vedette-copy";

  /** Name of the option by which a master asks another one for some of its slots. */
  String SLOTS_OPTION = "vedette-slots";

  /** Name of the option that requests a snapshot for a consistent backup. */
  String CUT_OPTION = "vedette-cut";

  /**
   * Starts the reply to {@link #COPY_OPTION}. The run ids of the master and its upstream masters
   * follow.
   */
  String UPSTREAM_REPLY = "+UPSTREAM ";

  /** Name of the option by which a copy asks how much of its history the master shares. */
  String HISTORY_OPTION = "vedette-history";

  /**
   * Starts the reply to {@link #HISTORY_OPTION}. The last shared replication offset follows, or -1
   * if the master knows none of the histories.
   */
  String SHARED_REPLY = "+SHARED ";

  /**
   * Encodes {@code REPLCONF ACK}.
   *
   * @param fsyncedBytes negative to omit the fsynced offset
   */
  static byte[] acknowledgement(long appliedBytes, long fsyncedBytes) {
    String applied = Long.toString(appliedBytes);
    return fsyncedBytes < 0
        ? CommandText.of("REPLCONF", "ACK", applied)
        : CommandText.of("REPLCONF", "ACK", applied, "FACK", Long.toString(fsyncedBytes));
  }

  /**
   * Encodes the command that announces support for Valkey 9 snapshots. Without it, a Valkey master
   * with expiring hash fields sends no snapshot. Redis replies with an error.
   */
  static byte[] valkeyVersion() {
    return CommandText.of("REPLCONF", "version", "9.0.0");
  }

  /** Reads the arguments after the command's name. */
  static List<Replconf> parse(List<String> arguments) {
    if (arguments.size() % 2 != 0) {
      return List.of(new Refused("ERR syntax error"));
    }
    List<Replconf> options = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i += 2) {
      String name = arguments.get(i).toLowerCase(Locale.ROOT);
      Replconf option = option(name, arguments.get(i), arguments.get(i + 1));
      int last = options.size() - 1;
      if (name.equals("fack")
          && option instanceof Acknowledge fsynced
          && last >= 0
          && options.get(last) instanceof Acknowledge ack) {
        options.set(last, new Acknowledge(ack.appliedBytes(), fsynced.fsyncedBytes()));
      } else if (option instanceof Refused) {
        return List.of(option);
      } else {
        options.add(option);
      }
    }
    return List.copyOf(options);
  }

  private static Replconf option(String name, String spelling, String value) {
    try {
      return switch (name) {
        case "listening-port" -> new ListeningPort(Integer.parseInt(value));
        case "ip-address" -> address(value);
        case "version" -> new ValkeyVersion(Integer.parseInt(value.split("\\.", 2)[0]));
        case "capa" -> capability(value);
        case "ack" -> new Acknowledge(Long.parseLong(value), -1);
        case "fack" -> new Acknowledge(-1, Long.parseLong(value));
        case "getack" -> new GetAck();
        case "rdb-only" -> new RdbOnly(Integer.parseInt(value) != 0);
        case "rdb-filter-only" -> filter(value);
        case COPY_OPTION -> new CopyId(value);
        case SLOTS_OPTION -> slots(value);
        case CUT_OPTION -> new AtCut(Long.parseLong(value));
        case HISTORY_OPTION -> new KnownHistory(value);
        case EPOCH_OPTION -> new KnownEpoch(Long.parseLong(value));
        default -> new Refused("ERR Unrecognized REPLCONF option: " + spelling);
      };
    } catch (NumberFormatException _) {
      return new Refused("ERR value is not an integer or out of range");
    }
  }

  /** Returns the capability by which a replica names its node. */
  static String nodeCapability(String node) {
    return NODE_PREFIX + HexFormat.of().formatHex(node.getBytes(StandardCharsets.UTF_8));
  }

  private static Replconf capability(String value) {
    return value.matches(NODE_PREFIX + "(\\p{XDigit}{2})++")
        ? new NodeName(
            new String(
                HexFormat.of().parseHex(value, NODE_PREFIX.length(), value.length()),
                StandardCharsets.UTF_8))
        : new Capability(value.toLowerCase(Locale.ROOT));
  }

  private static Replconf slots(String value) {
    try {
      String[] parts = value.split(";", 2);
      byte[] rules = HexFormat.of().parseHex(parts.length > 1 ? parts[1] : "");
      return new Slots(
          SlotSet.parse(parts[0]), KeyPlacement.parse(new String(rules, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException e) {
      return new Refused("ERR " + e.getMessage());
    }
  }

  private static Replconf filter(String value) {
    boolean functions = value.strip().equalsIgnoreCase("functions");
    return functions || value.isBlank()
        ? new RdbFilter(functions)
        : new Refused("ERR Unsupported rdb-filter-only option: " + value);
  }

  private static Replconf address(String value) {
    return value.length() > 255
        ? new Refused(
            "ERR REPLCONF ip-address provided by replica instance is too long: "
                + value.length()
                + " bytes")
        : new IpAddress(value);
  }
}
