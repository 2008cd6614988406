package io.vedette.runtime.libc;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

class LibcTest {
  private static final int EBADF = 9;

  @Test
  void aMissingFunctionFailsWithoutAffectingOthers() throws Throwable {
    assertThat(Libc.hasLinuxFunction("vedette_missing")).isFalse();
    assertThat((int) Libc.bind("vedette_missing", JAVA_INT).invokeExact()).isEqualTo(-1);
    assertThat((long) Libc.bind("vedette_missing", JAVA_LONG, JAVA_INT).invokeExact(7))
        .isEqualTo(-1);
    assertThat(Libc.kill((int) ProcessHandle.current().pid(), 0)).isZero();
  }

  @Test
  void fileFunctionsReturnTheirErrno() {
    assumeTrue(Libc.hasLinuxFunction("fallocate"));
    assertThat(Libc.fsync(-1)).isEqualTo(EBADF);
    assertThat(Libc.fallocate(-1, 0, 0, 1)).isEqualTo(EBADF);
  }
}
