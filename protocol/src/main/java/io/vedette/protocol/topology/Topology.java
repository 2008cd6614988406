package io.vedette.protocol.topology;

import io.vedette.protocol.slot.KeyPlacement;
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
 * @param databaseId tells this database from others of the same name; or {@link #NO_ID}
 * @param sentinels the voting sentinels; or {@link SentinelGroup#NONE}
 * @param site whether the cluster is a primary or a standby
 * @param placement maps the keys to the slots
 */
public record Topology(
    TopologyVersion version,
    List<Shard> shards,
    List<SlotMove> moves,
    int handovers,
    long databaseId,
    SentinelGroup sentinels,
    SiteState site,
    KeyPlacement placement) {
  /** The number of shards that the proxy's SCAN cursor can address. */
  public static final int MAX_SHARDS = 1024;

  /** The database ID in a topology of an earlier release. */
  public static final long NO_ID = 0;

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

  /** Creates a topology without a database ID. */
  public Topology(
      TopologyVersion version, List<Shard> shards, List<SlotMove> moves, int handovers) {
    this(
        version,
        shards,
        moves,
        handovers,
        NO_ID,
        SentinelGroup.NONE,
        SiteState.INITIAL,
        KeyPlacement.DEFAULT);
  }

  /** Creates a topology in which no slot is migrating or has ever changed owner. */
  public Topology(TopologyVersion version, List<Shard> shards) {
    this(version, shards, List.of(), 0);
  }

  /** Returns the empty topology, which a process uses until it receives a real one. */
  public static Topology none() {
    return NONE;
  }

  /** Returns whether any slot has ever changed owner. */
  public boolean hasMoved() {
    return handovers > 0;
  }

  /** Returns whether an operator's reshard has turned on automatic slot rebalancing. */
  public boolean allowsRebalancing() {
    return hasMoved() && !sentinels.isRebalancingHeld();
  }

  public FeatureLevel featureLevel() {
    return sentinels.featureLevel();
  }

  /** Returns whether the level must be raised before a node or proxy may use this topology. */
  public boolean hasObsoleteLevel() {
    return !isNone() && featureLevel().isObsolete();
  }

  public boolean isNone() {
    return shards.isEmpty();
  }

  /** Returns the shard with this name. This is a hot path, so it first tries the name's number. */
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

  /** Returns the number at the end of a name, or -1 if there is none. */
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

  /** Returns the shard that owns {@code slot} (0..16383); empty if no topology is known. */
  public Optional<Shard> shardOfSlot(int slot) {
    for (Shard shard : shards) {
      if (shard.slots().contains(slot)) {
        return Optional.of(shard);
      }
    }
    return Optional.empty();
  }

  /** Returns the RESP endpoint of the master of the named shard. */
  public Optional<Endpoint> masterOf(String shardName) {
    return shard(shardName).map(shard -> shard.masterCopy().endpoint());
  }

  /** Returns the shards that have a copy on {@code node}, in shard order. */
  public List<Shard> shardsOn(String node) {
    List<Shard> hosted = new ArrayList<>();
    for (Shard shard : shards) {
      if (shard.copy(node).isPresent()) {
        hosted.add(shard);
      }
    }
    return hosted;
  }

  /** Returns the copies of all shards, in shard order. */
  public List<CopyLocation> copies() {
    return shards.stream().flatMap(shard -> shard.copies().stream()).toList();
  }

  /** Returns whether any copy is on a node with an {@code availability-zone}. */
  public boolean hasZones() {
    return copies().stream().anyMatch(copy -> !copy.zone().isEmpty());
  }

  /** Returns a topology in which these shards replace the shards of the same names. */
  public Topology with(Shard... changed) {
    List<Shard> updated = new ArrayList<>(shards);
    for (Shard one : changed) {
      updated.replaceAll(shard -> shard.name().equals(one.name()) ? one : shard);
    }
    return withShards(updated);
  }

  /** Returns this topology with a different list of shards. */
  public Topology withShards(List<Shard> newShards) {
    return new Topology(
        version, newShards, moves, handovers, databaseId, sentinels, site, placement);
  }

  /** Whether a direct client can create a key on a shard that does not own its slot. */
  public boolean acceptsForeignKeys() {
    return shards.size() > 1 && !hasMoved() && !sentinels.redirectsForeignKeys();
  }

  /** Whether a migration has left the phase {@code PLANNED}. */
  public boolean isMigrating() {
    return moves.stream().anyMatch(move -> move.phase() != SlotMove.Phase.PLANNED);
  }

  /**
   * Whether a migration may start only after a check that no shard holds a key of another shard.
   * The database's first migration would delete such a key without copying it.
   */
  public boolean needsKeyCheck() {
    return !hasMoved() && !sentinels.excludesMisplacedKeys() && !isMigrating();
  }

  /** Whether planned migrations wait for that check. */
  public boolean awaitsKeyCheck() {
    return !moves.isEmpty() && needsKeyCheck();
  }

  /** Returns the shards whose masters must count their misplaced keys before a migration. */
  public List<Shard> shardsToCheck() {
    return needsKeyCheck()
        ? shards.stream()
            .filter(shard -> !shard.slots().isEmpty() && shard.slots().size() < SlotRange.SLOTS)
            .toList()
        : List.of();
  }

  public Topology withDatabaseId(long id) {
    return new Topology(version, shards, moves, handovers, id, sentinels, site, placement);
  }

  public Topology withSentinels(SentinelGroup group) {
    return new Topology(version, shards, moves, handovers, databaseId, group, site, placement);
  }

  public Topology withSite(SiteState newSite) {
    return new Topology(
        version, shards, moves, handovers, databaseId, sentinels, newSite, placement);
  }

  public Topology withPlacement(KeyPlacement newPlacement) {
    return new Topology(
        version, shards, moves, handovers, databaseId, sentinels, site, newPlacement);
  }

  /** Returns this topology with one more change of slot owners. */
  public Topology afterHandover() {
    return new Topology(
        version, shards, moves, handovers + 1, databaseId, sentinels, site, placement);
  }

  /** Returns the slots of each shard, in shard order. */
  public List<SlotSet> slots() {
    return shards.stream().map(Shard::slots).toList();
  }

  /** Returns the epoch of each shard, in shard order. */
  public List<Long> epochs() {
    return shards.stream().map(Shard::epoch).toList();
  }

  public TopologyStamp stamp() {
    return new TopologyStamp(databaseId, version);
  }

  /** Returns this topology with a different list of slot migrations. */
  public Topology with(List<SlotMove> otherMoves) {
    return new Topology(
        version, shards, otherMoves, handovers, databaseId, sentinels, site, placement);
  }

  public Topology at(TopologyVersion newVersion) {
    return new Topology(
        newVersion, shards, moves, handovers, databaseId, sentinels, site, placement);
  }
}
