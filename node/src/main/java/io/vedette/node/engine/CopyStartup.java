package io.vedette.node.engine;

/** Has a copy load what its files hold, and then serve. */
@FunctionalInterface
public interface CopyStartup {
  /** Called once, when all subsystems are connected. */
  void begin();
}
