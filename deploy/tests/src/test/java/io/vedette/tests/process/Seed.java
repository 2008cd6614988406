package io.vedette.tests.process;

/**
 * Chooses a test's random seed: {@code -Dvedette.seed=N} if set, a fixed one in CI, and otherwise a
 * new one for each run.
 */
public final class Seed {
  private static final long ON_BUILD_SERVERS = 20_261_122;

  private Seed() {}

  public static long choose() {
    boolean repeated = "true".equals(System.getenv("CI"));
    return Long.getLong("vedette.seed", repeated ? ON_BUILD_SERVERS : System.nanoTime());
  }
}
