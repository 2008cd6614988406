package io.vedette.tests.process;

/**
 * Where a test's random choices begin: what {@code -Dvedette.seed=N} says; on a build server, which
 * is to be red for what a change did, always the same; new for each run anywhere else.
 */
public final class Seed {
  private static final long ON_BUILD_SERVERS = 20_261_122;

  private Seed() {}

  public static long choose() {
    boolean repeated = "true".equals(System.getenv("CI"));
    return Long.getLong("vedette.seed", repeated ? ON_BUILD_SERVERS : System.nanoTime());
  }
}
