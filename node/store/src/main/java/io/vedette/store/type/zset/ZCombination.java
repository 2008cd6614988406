package io.vedette.store.type.zset;

import io.vedette.store.command.WorkingMemory;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import java.util.Arrays;
import java.util.Comparator;

/** The union, intersection or difference of several sources. */
final class ZCombination {
  /** The heap that a member of the result takes in the sorted array and in the score tree. */
  private static final int ORDER_BYTES = 24;

  enum Operation {
    UNION,
    INTER,
    DIFF
  }

  private record Input(ScoreSource source, double weight) {
    /** Applies the weight. Infinity times zero is zero. */
    double weighted(double score) {
      double product = weight * score;
      return Double.isNaN(product) ? 0 : product;
    }
  }

  private final Operation operation;
  private final Input[] inputs;
  private final ScoreMerge merge;

  /**
   * @param weights the score multiplier of each source
   */
  ZCombination(Operation operation, ScoreSource[] sources, double[] weights, ScoreMerge merge) {
    this.operation = operation;
    this.merge = merge;
    inputs = new Input[sources.length];
    for (int i = 0; i < inputs.length; i++) {
      inputs[i] = new Input(sources[i], weights[i]);
    }
    if (operation != Operation.DIFF) {
      // Sort by size: the order determines how sums are rounded, and an intersection need only
      // iterate over the smallest set.
      Arrays.sort(inputs, Comparator.comparingLong(input -> input.source().elements()));
    }
  }

  /** The resulting elements, in no order. */
  MemberTable result(WorkingMemory memory) {
    if (operation == Operation.UNION) {
      return union(memory);
    }
    MemberTable result = new MemberTable(MemberLayout.AFTER_8_BYTES);
    ScoreSource.Visitor keep =
        (score, member, offset, length) -> {
          countMember(memory, length);
          result.put(ScoredMember.of(score, member, offset, length));
          return true;
        };
    if (operation == Operation.INTER) {
      intersect(keep);
    } else if (prefersRemovalAlgorithm()) {
      inputs[0].source().forEach(keep);
      removeOthers(result);
    } else {
      subtract(keep);
    }
    return result;
  }

  /** How many members an intersection has; counts up to a limit, 0 for none. */
  long count(long limit) {
    long[] count = new long[1];
    intersect((score, member, offset, length) -> ++count[0] != limit);
    return count[0];
  }

  private void intersect(ScoreSource.Visitor visitor) {
    Input first = inputs[0];
    first
        .source()
        .forEach((own, member, offset, length) -> {
          double score = first.weighted(merge.counted(own));
          for (int i = 1; i < inputs.length; i++) {
            double other = inputs[i].source().score(member, offset, length);
            if (Double.isNaN(other)) {
              return true;
            }
            score = merge.of(score, merge.counted(other) * inputs[i].weight());
          }
          return visitor.element(score, member, offset, length);
        });
  }

  /** Visits the members that only the first source has. */
  private void subtract(ScoreSource.Visitor visitor) {
    inputs[0]
        .source()
        .forEach((score, member, offset, length) -> {
          for (int i = 1; i < inputs.length; i++) {
            if (!Double.isNaN(inputs[i].source().score(member, offset, length))) {
              return true;
            }
          }
          return visitor.element(score, member, offset, length);
        });
  }

  /** Whether the other sources are so small that removing their members is faster. */
  private boolean prefersRemovalAlgorithm() {
    long members = 0;
    for (int i = 1; i < inputs.length; i++) {
      members += inputs[i].source().elements();
    }
    return members < inputs[0].source().elements() * (inputs.length - 1) / 2;
  }

  private void removeOthers(MemberTable from) {
    for (int i = 1; i < inputs.length; i++) {
      inputs[i]
          .source()
          .forEach((score, member, offset, length) -> {
            from.remove(member, offset, length);
            return true;
          });
    }
  }

  private MemberTable union(WorkingMemory memory) {
    long members = inputs[inputs.length - 1].source().elements();
    memory.add(members * Long.BYTES);
    MemberTable table = new MemberTable(MemberLayout.AFTER_8_BYTES, members);
    for (Input input : inputs) {
      input
          .source()
          .forEach((own, member, offset, length) -> {
            double score = input.weighted(merge.counted(own));
            byte[] before = table.locate(member, offset, length);
            if (before == null) {
              countMember(memory, length);
              table.putLocated(ScoredMember.of(score, member, offset, length));
              return true;
            }
            double merged = merge.of(ScoredMember.score(before), score);
            // Unlike ==, this detects a change in the sign of zero.
            if (Double.compare(merged, ScoredMember.score(before)) != 0) {
              table.putLocated(ScoredMember.of(merged, member, offset, length));
            }
            return true;
          });
    }
    return table;
  }

  private static void countMember(WorkingMemory memory, int length) {
    memory.addElement(Double.BYTES + length);
    memory.add(ORDER_BYTES);
  }
}
