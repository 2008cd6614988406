package io.vedette.tests.simulation.recovery;

import io.vedette.tests.simulation.recovery.RecoveryScenario.Persistence;
import io.vedette.tests.simulation.recovery.WriteLocator.Holder;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.workload.SimViolation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the cluster never destroys a confirmed or saved write that still exists.
 *
 * <ul>
 *   <li>A confirmed write must be in the master's data.
 *   <li>So must a saved write that all copies once had. With an AOF, each must have written it.
 *   <li>Any other write in a snapshot must be in the master's data or in a file.
 * </ul>
 *
 * <p>A write is exempt only if a fault took it from its last holder. The checker compares the state
 * before and after each fault, so a fault does not excuse a write that the cluster has already
 * lost.
 */
final class DurabilityChecker {
  private static final int MAX_NUMBERS_SHOWN = 8;

  private final RecoveryScenario scenario;
  private final WriteLocator locator;
  private final BitSet confirmed = new BitSet();
  private final BitSet saved = new BitSet();
  private final BitSet replicated = new BitSet();
  private final BitSet exempt = new BitSet();

  /** The writes in each copy's snapshots that the copy has not moved aside. */
  private final Map<Holder, BitSet> snapshots = new LinkedHashMap<>();

  private final Set<SimNode> abandoned = new HashSet<>();

  DurabilityChecker(RecoveryScenario scenario, WriteLocator locator) {
    this.scenario = scenario;
    this.locator = locator;
  }

  void onAcknowledged(int number) {
    if (!scenario.confirmsWrites()) {
      return;
    }
    confirmed.set(number);
    if (exempt.get(number)) {
      // The proxy may have sent the write again after a fault destroyed its first execution.
      BitSet write = new BitSet();
      write.set(number);
      exempt.set(number, !locator.missingFrom(holders(), write).isEmpty());
    }
  }

  void onSnapshotSaved(Holder copy) {
    BitSet content = locator.inFiles(copy);
    saved.or(content);
    snapshots.computeIfAbsent(copy, _ -> new BitSet()).or(content);
    observe();
  }

  /** Runs a step that destroys memory or files of some nodes, and exempts what only they held. */
  void runDestructive(List<SimNode> victims, Runnable step) {
    observe();
    BitSet held = new BitSet();
    Map<Holder, BitSet> filesBefore = new LinkedHashMap<>();
    for (Holder copy : locator.members()) {
      if (victims.contains(copy.node())) {
        filesBefore.put(copy, locator.inFiles(copy));
        held.or(filesBefore.get(copy));
        BitSet unwritten = locator.inMemory(copy);
        held.or(unwritten);
        if (scenario.persistence() == Persistence.AOF) {
          // The copy has not acknowledged these writes, so an election may do without them.
          unwritten.andNot(filesBefore.get(copy));
          replicated.andNot(unwritten);
        }
      }
    }
    step.run();
    exempt.or(locator.missingFrom(holders(), held));
    filesBefore.forEach((copy, destroyed) -> {
      if (snapshots.containsKey(copy)) {
        destroyed.andNot(locator.inFiles(copy));
        snapshots.get(copy).andNot(destroyed);
      }
    });
  }

  /** Records that the operator has given up the data of a stopped node by removing the node. */
  void abandon(SimNode node) {
    runDestructive(List.of(node), () -> abandoned.add(node));
  }

  /** Checks a healthy cluster. */
  List<SimViolation> checkHealed() {
    observe();
    BitSet served = locator.inMasters();
    BitSet missing = required();
    missing.andNot(served);
    return violations(missing, served, "are not in the master's data");
  }

  /** Checks a cluster that has not healed. Its masters prove nothing, but the data must exist. */
  List<SimViolation> checkUnhealed() {
    observe();
    BitSet inMemory = new BitSet();
    locator.members().forEach(copy -> inMemory.or(locator.inMemory(copy)));
    return violations(
        locator.missingFrom(locator.members(), required()), inMemory, "are in no copy");
  }

  private List<Holder> holders() {
    return locator.members().stream().filter(copy -> !abandoned.contains(copy.node())).toList();
  }

  private void observe() {
    replicated.or(locator.inAllCopies());
    // Only an operator's command removes a copy, which then deletes its files.
    snapshots.keySet().retainAll(holders());
    // A copy keeps only one generation of replaced files, so the writes in them no longer have to
    // survive.
    snapshots.forEach((copy, writes) -> writes.andNot(locator.inReplacedFiles(copy)));
  }

  private BitSet required() {
    BitSet required = (BitSet) replicated.clone();
    if (scenario.persistence() != Persistence.AOF) {
      required.and(saved);
    }
    required.or(confirmed);
    required.andNot(exempt);
    return required;
  }

  private List<SimViolation> violations(BitSet missing, BitSet served, String problem) {
    List<SimViolation> found = new ArrayList<>();
    BitSet lostConfirmed = (BitSet) missing.clone();
    lostConfirmed.and(confirmed);
    report(found, SimViolation.Kind.LOST_WRITE, lostConfirmed, "confirmed writes " + problem);
    BitSet lostSaved = (BitSet) missing.clone();
    lostSaved.andNot(confirmed);
    report(found, SimViolation.Kind.LOST_SAVED_WRITE, lostSaved, "saved writes " + problem);

    BitSet destroyed = new BitSet();
    snapshots.values().forEach(destroyed::or);
    List.of(served, missing, exempt).forEach(destroyed::andNot);
    for (Holder copy : locator.members()) {
      if (!destroyed.isEmpty()) {
        destroyed.andNot(locator.inFiles(copy));
        destroyed.andNot(locator.inReplacedFiles(copy));
      }
    }
    report(found, SimViolation.Kind.DESTROYED_SNAPSHOT, destroyed, "saved writes are in no file");
    return found;
  }

  private void report(
      List<SimViolation> found, SimViolation.Kind kind, BitSet writes, String problem) {
    if (writes.isEmpty()) {
      return;
    }
    List<String> places = new ArrayList<>();
    for (Holder copy : locator.members()) {
      if (locator.inMemory(copy).intersects(writes)) {
        places.add("the memory of " + copy);
      }
      if (locator.inFiles(copy).intersects(writes)) {
        places.add("the files of " + copy);
      }
      if (locator.inReplacedFiles(copy).intersects(writes)) {
        places.add("the replaced files of " + copy);
      }
    }
    List<Integer> first = writes.stream().limit(MAX_NUMBERS_SHOWN).boxed().toList();
    found.add(
        new SimViolation(
            kind,
            writes.cardinality()
                + " "
                + problem
                + ", starting with "
                + first
                + (places.isEmpty() ? "" : "; some are in " + String.join(", ", places))));
  }
}
