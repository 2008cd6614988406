package io.vedette.protocol.topology;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One version of the cluster layout: the shards and the slot migrations between them. Every slot
 * belongs to exactly one shard, unless there are no shards at all ({@link #none}).
 *
 * @param shards the shards in numeric order; the copy of shard k listens on its node's port-base +
 *     k
 * @param moves the slot migrations, in the order in which they are to run
 * @param handovers how often slots have changed owner. After the first change, a copy rejects keys
 *     that it does not own, whichever client sends them
 */
public record Topology(
    TopologyVersion version, List<Shard> shards, List<SlotMove> moves, int handovers) {
  private static final Topology NONE = new Topology(TopologyVersion.NONE, List.of());

  public Topology {
    Objects.requireNonNull(version, "version");
    shards = List.copyOf(shards);
    moves = List.copyOf(moves);
    BitSet owned = new BitSet(SlotRange.SLOTS);
    Set<String> names = new HashSet<>();
    for (Shard shard : shards) {
      if (!names.add(shard.name()) || !shard.slots().addTo(owned)) {
        throw new IllegalArgumentException(
            "slots "
                + shard.slots()
                + " of "
                + shard.name()
                + " are also assigned to another shard");
      }
    }
    if (!shards.isEmpty() && owned.cardinality() != SlotRange.SLOTS) {
      throw new IllegalArgumentException(
          "only "
              + owned.cardinality()
              + " of "
              + SlotRange.SLOTS
              + " slots are assigned to shards");
    }
    for (SlotMove move : moves) {
      if (!names.contains(move.from()) || !names.contains(move.to())) {
        throw new IllegalArgumentException(move + " refers to an unknown shard");
      }
    }
  }

  /** Of a database whose slots stay where they are. */
  public Topology(TopologyVersion version, List<Shard> shards) {
    this(version, shards, List.of(), 0);
  }

  /** What a process knows before it has been told anything. */
  public static Topology none() {
    return NONE;
  }

  /** Whether slots have ever changed hands. */
  public boolean hasMoved() {
    return handovers > 0;
  }

  public boolean isNone() {
    return shards.isEmpty();
  }

  /** The shard of this name. Asked all the time: its number says where to look. */
  public Optional<Shard> shard(String name) {
    int place = number(name);
    if (place >= 0 && place < shards.size() && shards.get(place).name().equals(name)) {
      return Optional.of(shards.get(place));
    }
    for (Shard shard : shards) {
      if (shard.name().equals(name)) {
        return Optional.of(shard);
      }
    }
    return Optional.empty();
  }

  /** What stands at the end of a name; -1 if that is no number. */
  private static int number(String name) {
    int number = 0;
    int i = name.length();
    for (int digit = 1; i > 0 && digit <= 100_000; digit *= 10, i--) {
      char c = name.charAt(i - 1);
      if (c < '0' || c > '9') {
        break;
      }
      number += (c - '0') * digit;
    }
    return i == name.length() ? -1 : number;
  }

  /** The shard that owns {@code slot} (0..16383); empty when no topology is known. */
  public Optional<Shard> shardOfSlot(int slot) {
    for (Shard shard : shards) {
      if (shard.slots().contains(slot)) {
        return Optional.of(shard);
      }
    }
    return Optional.empty();
  }

  /** RESP endpoint of the master of the shard with this name. */
  public Optional<Endpoint> masterOf(String shardName) {
    return shard(shardName).map(shard -> shard.masterCopy().endpoint());
  }

  /** RESP endpoint of the master that owns {@code slot}. */
  public Optional<Endpoint> masterOfSlot(int slot) {
    return shardOfSlot(slot).map(shard -> shard.masterCopy().endpoint());
  }

  /** The shards of which {@code node} hosts a copy, in their order. */
  public List<Shard> shardsOn(String node) {
    List<Shard> hosted = new ArrayList<>();
    for (Shard shard : shards) {
      if (shard.copy(node).isPresent()) {
        hosted.add(shard);
      }
    }
    return hosted;
  }

  /** The same topology with these shards in place of those of the same names. */
  public Topology with(Shard... changed) {
    List<Shard> now = new ArrayList<>(shards);
    for (Shard one : changed) {
      now.replaceAll(shard -> shard.name().equals(one.name()) ? one : shard);
    }
    return new Topology(version, now, moves, handovers);
  }

  /** The same topology with other moves. */
  public Topology with(List<SlotMove> otherMoves) {
    return new Topology(version, shards, otherMoves, handovers);
  }

  public Topology at(TopologyVersion newVersion) {
    return new Topology(newVersion, shards, moves, handovers);
  }
}
