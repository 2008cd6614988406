package io.vedette.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ParentProcessTest {
  @Test
  void theActionRunsWhenTheParentIsKilled() throws Exception {
    CountDownLatch exited = new CountDownLatch(1);
    Process parent = new ProcessBuilder("cat").start();
    try {
      ParentProcess.onExit(exited::countDown);
      System.setProperty(ParentProcess.PID_PROPERTY, Long.toString(parent.pid()));
      ParentProcess.onExit(exited::countDown);
      assertThat(exited.getCount()).isOne();
    } finally {
      System.clearProperty(ParentProcess.PID_PROPERTY);
      parent.destroyForcibly();
    }
    assertThat(exited.await(10, TimeUnit.SECONDS)).isTrue();
  }
}
