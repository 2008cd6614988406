package io.vedette.node.engine;

/** Gives the cluster simulation access to the package-private methods of {@link ShardDuties}. */
public final class ShardDutiesAccess {
  private ShardDutiesAccess() {}

  public static void handle(ShardDuties duties, ShardMessage message) {
    duties.on(message);
  }

  public static void resumeStalled(ShardDuties duties) {
    duties.resumeStalled();
  }
}
