package io.vedette.testkit.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class MutantTest {
  @Test
  void everyMutantStillAppliesToTheSources() throws IOException {
    List<Mutant> mutants = Mutant.parseAll(Files.readString(Checkout.resolve(Mutant.FILE)));
    assertThat(mutants).map(Mutant::name).doesNotHaveDuplicates();
    for (Mutant mutant : mutants) {
      assertThat(mutant.source()).contains(mutant.replacement());
    }
  }

  @Test
  void anAmbiguousTextIsRejected() {
    Mutant mutant =
        Mutant.parseAll("a: A bug.\r\n" + Mutant.class.getName() + "\r\n- return\r\n+\r\n")
            .getFirst();
    assertThatThrownBy(mutant::source).hasMessageContaining("instead of once");
  }

  @Test
  void anIncompleteMutantIsRejected() {
    assertThatThrownBy(() -> Mutant.parseAll("a: A bug.\n- return"))
        .hasMessageContaining("a: A bug.");
  }
}
