package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class CpuAffinityTest {

  @Test
  void anEventLoopIsPinnedToItsConfiguredCpus() throws Exception {
    BitSet first = new BitSet();
    first.set(allowed().nextSetBit(0));
    var loops = Transport.NIO.newEventLoops(1, "test", new CpuList("first", first));
    try {
      assertThat(loops.next().submit(CpuAffinityTest::allowed).get()).isEqualTo(first);
    } finally {
      loops.shutdownGracefully();
    }
  }

  @Test
  void aFollowingThreadIsPinnedToOneCpuUntilReleased() throws Exception {
    BitSet all = allowed();
    CompletableFuture<CpuAffinity> made = new CompletableFuture<>();
    CompletableFuture<Void> moved = new CompletableFuture<>();
    CompletableFuture<BitSet> there = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    CompletableFuture<BitSet> after = new CompletableFuture<>();
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              made.complete(CpuAffinity.ofCurrentThread());
              moved.join();
              there.complete(allowed());
              released.join();
              after.complete(allowed());
            });
    CpuAffinity affinity = made.join();

    affinity.follow();
    moved.complete(null);
    assertThat(there.get().cardinality()).isOne();

    affinity.release();
    released.complete(null);
    assertThat(after.get()).isEqualTo(all);
    thread.join();
  }

  @Test
  void rejectsUnavailableCpus() throws Exception {
    BitSet none = new BitSet();
    none.set(CpuList.MAX - 1);
    assertThat(CpuAffinity.rejectionReason(new CpuList("1023", none)))
        .contains("allowed CPUs: " + allowed());
    assertThat(CpuAffinity.rejectionReason(CpuList.ANY)).isNull();
    assertThat(CpuAffinity.rejectionReason(new CpuList("all", allowed()))).isNull();
  }

  /** Returns the calling thread's CPU affinity as the kernel reports it. */
  private static BitSet allowed() {
    try {
      String list =
          Files.readAllLines(Path.of("/proc/thread-self/status")).stream()
              .filter(line -> line.startsWith("Cpus_allowed_list:"))
              .map(line -> line.substring(line.indexOf(':') + 1).strip())
              .findFirst()
              .orElseThrow();
      return CpuList.parse(list).numbers();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
