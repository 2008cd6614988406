package io.vedette.node.engine;

/** Starts a shard copy: loads its data files and then begins to serve. */
@FunctionalInterface
public interface CopyStartup {
  /** Called once, when all subsystems are connected. */
  void begin();
}
