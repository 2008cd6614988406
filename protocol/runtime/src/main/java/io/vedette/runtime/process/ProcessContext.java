package io.vedette.runtime.process;

import java.util.Map;
import java.util.function.Consumer;

/** The context of a member that has the whole process. */
final class ProcessContext extends MemberContext {
  @Override
  public Map<String, String> environment() {
    return System.getenv();
  }

  @Override
  public void onSignal(Consumer<String> listener) {
    ProcessSignals.listen(listener);
  }

  @Override
  public void addShutdownHook(Runnable hook) {
    Runtime.getRuntime().addShutdownHook(new Thread(hook, "end"));
  }

  @Override
  public void exit(int status) {
    new Thread(() -> System.exit(status), "exit").start();
  }

  @Override
  public void halt(int status) {
    Runtime.getRuntime().halt(status);
  }

  @Override
  public boolean isHalted() {
    return false;
  }

  @Override
  public void onHalt(Stage stage, AutoCloseable step) {
    // The operating system frees everything.
  }
}
