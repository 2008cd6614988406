package io.vedette.store.type.zset;

/** Combines two scores of the same member. The result is never NaN unless the first score is. */
enum ScoreMerge {
  /** Opposite infinities add up to 0. */
  SUM {
    @Override
    double of(double first, double second) {
      double sum = first + second;
      return Double.isNaN(sum) ? 0 : sum;
    }
  },
  /** Like SUM, but every score counts as 1. */
  COUNT {
    @Override
    double of(double first, double second) {
      return SUM.of(first, second);
    }
  },
  MIN {
    @Override
    double of(double first, double second) {
      return second < first ? second : first;
    }
  },
  MAX {
    @Override
    double of(double first, double second) {
      return second > first ? second : first;
    }
  };

  abstract double of(double first, double second);

  /** Returns the score that a source contributes before weighting. */
  double counted(double score) {
    return this == COUNT ? 1 : score;
  }
}
