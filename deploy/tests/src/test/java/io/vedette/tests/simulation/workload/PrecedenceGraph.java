package io.vedette.tests.simulation.workload;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Constraints on the serial order of operations. A cycle proves that no such order exists. */
final class PrecedenceGraph {
  /** An operation, or a point in time if the operation is null. */
  private static final class Vertex {
    private final SimOperation operation;
    private final List<Vertex> successors = new ArrayList<>();
    private final List<Vertex> predecessors = new ArrayList<>();
    private int unorderedPredecessors;

    Vertex(SimOperation operation) {
      this.operation = operation;
    }
  }

  private final Map<SimOperation, Vertex> operations = new LinkedHashMap<>();
  private final List<Vertex> instants = new ArrayList<>();

  /** Requires that one operation precedes another. An operation may depend on itself. */
  void require(SimOperation earlier, SimOperation later) {
    if (earlier != later) {
      connect(vertex(earlier), vertex(later));
    }
  }

  /**
   * Requires that each acknowledged operation precedes all that start after its reply. A chain of
   * points in time keeps the number of edges linear.
   */
  void requireRealTimeOrder(List<SimOperation> all) {
    TreeMap<Long, Vertex> replies = new TreeMap<>();
    for (SimOperation operation : all) {
      if (operation.outcome() == SimOutcome.EXECUTED) {
        connect(
            vertex(operation), replies.computeIfAbsent(operation.endUs(), _ -> new Vertex(null)));
      }
    }
    instants.addAll(replies.values());
    for (int i = 1; i < instants.size(); i++) {
      connect(instants.get(i - 1), instants.get(i));
    }
    for (SimOperation operation : all) {
      Map.Entry<Long, Vertex> before = replies.lowerEntry(operation.startUs());
      if (before != null) {
        connect(before.getValue(), vertex(operation));
      }
    }
  }

  /** Sorts the graph topologically and returns a cycle among the vertices that remain. */
  Optional<List<SimOperation>> findCycle() {
    List<Vertex> all = Stream.concat(operations.values().stream(), instants.stream()).toList();
    Deque<Vertex> ready = new ArrayDeque<>();
    all.stream().filter(vertex -> !isUnordered(vertex)).forEach(ready::add);
    while (!ready.isEmpty()) {
      for (Vertex next : ready.remove().successors) {
        if (--next.unorderedPredecessors == 0) {
          ready.add(next);
        }
      }
    }
    return all.stream().filter(PrecedenceGraph::isUnordered).findFirst().map(this::cycleBefore);
  }

  private List<SimOperation> cycleBefore(Vertex start) {
    List<Vertex> path = new ArrayList<>();
    Vertex vertex = start;
    while (!path.contains(vertex)) {
      path.add(vertex);
      vertex =
          vertex.predecessors.stream()
              .filter(PrecedenceGraph::isUnordered)
              .findFirst()
              .orElseThrow();
    }
    return path.subList(path.indexOf(vertex), path.size()).reversed().stream()
        .map(member -> member.operation)
        .filter(Objects::nonNull)
        .toList();
  }

  private static boolean isUnordered(Vertex vertex) {
    return vertex.unorderedPredecessors > 0;
  }

  private Vertex vertex(SimOperation operation) {
    return operations.computeIfAbsent(operation, Vertex::new);
  }

  private static void connect(Vertex from, Vertex to) {
    from.successors.add(to);
    to.predecessors.add(from);
    to.unorderedPredecessors++;
  }
}
