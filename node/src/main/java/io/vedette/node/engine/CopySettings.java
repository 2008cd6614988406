package io.vedette.node.engine;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Delivers configuration values to the subsystems of a shard copy, which keep them in plain fields
 * confined to the shard's thread. CONFIG SET can run on any copy of the process. Each copy receives
 * the new values as a task on its own thread, or immediately if that is the calling thread.
 *
 * @param thread runs tasks on the copy's thread
 */
public record CopySettings(ConfigSet config, Executor thread) {
  public <T> T get(Directive<T> directive) {
    return config.get(directive);
  }

  /** Delivers the current value and every change. Call it on the copy's thread. */
  public <T> void subscribe(Directive<T> directive, Consumer<T> user) {
    followChanges(directive, user);
    user.accept(config.get(directive));
  }

  /**
   * Runs the callback now and whenever one of the directives changes. Call it on the copy's thread.
   * One shared callback costs less startup time than one per directive.
   */
  public void subscribe(List<Directive<?>> directives, Runnable take) {
    for (Directive<?> directive : directives) {
      followChanges(directive, _ -> take.run());
    }
    take.run();
  }

  /** Delivers every change, but not the current value. */
  public <T> void followChanges(Directive<T> directive, Consumer<T> user) {
    config.onChange(directive, value -> thread.execute(() -> user.accept(value)));
  }

  /** Returns settings that also run an action on the copy's thread after delivering a change. */
  CopySettings afterEachChange(Runnable action) {
    return new CopySettings(
        config,
        task ->
            thread.execute(() -> {
              task.run();
              action.run();
            }));
  }
}
