package io.vedette.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.tests.process.RealTools;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the rules for voters, elections and empty sentinels exhaustively, with {@code spin} and
 * the model in {@code model/failover.pml}, and the replica lease with {@code replica-lease.pml}. A
 * change of those rules needs the same change there.
 */
final @Tag("full") class FailoverModelTest {
  private static final String SAFETY_VIOLATION = "assertion violated keepsAcknowledgedWrites";
  private static final String PROGRESS_VIOLATION = "assertion violated electsWithMajority";
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  /** For a small search, optimization takes longer than it saves. */
  private static final String SMALL_SEARCH = "-O0";

  /** The small searches check the array bounds. */
  private static final String LARGE_SEARCH = "-O1 -DNOBOUNDCHECK";

  @TempDir private Path directory;

  @BeforeEach
  void copyModel() throws IOException {
    RealTools.require("spin", "spin");
    RealTools.require("gcc", "gcc");
    for (String name :
        List.of("failover.pml", "copies.pml", "normalize.pml", "replica-lease.pml")) {
      try (InputStream model = getClass().getResourceAsStream("/model/" + name)) {
        Files.copy(model, directory.resolve(name));
      }
    }
  }

  @Test
  void twoCopiesAreSafeAndElectAMaster() {
    assertCompleteWithoutViolation(search("-DCOPIES=2 -DSORT_COPIES", SMALL_SEARCH));
  }

  @Test
  void threeCopiesAreSafeAndElectAMaster() {
    assertCompleteWithoutViolation(search("-DCOPIES=3 -DSORT_COPIES", LARGE_SEARCH));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ADOPT_FROM_ONE_PEER", "NO_JOINT_STEP", "NO_DISTRUST"})
  void faultyRuleLosesAnAcknowledgedWrite(String rule) {
    assertThat(searchWith(rule)).contains(SAFETY_VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"VOTES_EXPIRE", "FENCE_ALL_AT_ONCE", "FENCE_KEEPS_LEASE", "WAITS_IGNORE_LEASE"})
  void aMasterThatConfirmsDuringAnInterruptedElectionLosesTheWrite(String rule) {
    assertThat(search("-DCOPIES=3 -DFAULTS=3 -DSORT_COPIES -D" + rule, SMALL_SEARCH))
        .contains(SAFETY_VIOLATION);
  }

  @Test
  void aRuleThatWaitsForAllCopiesViolatesLiveness() {
    assertThat(searchWith("WAIT_FOR_ALL_COPIES")).contains(PROGRESS_VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-DCOPIES=2", "-DCOPIES=3 -DCOMMITS=1"})
  void theReplicaLeaseEndsBeforeAnElection(String size) {
    assertCompleteWithoutViolation(search("replica-lease.pml", size, SMALL_SEARCH));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MAJORITY_OF_COPIES -DCOPIES=3 -DCOMMITS=0",
        "FENCED_MASTER_SERVES",
        "GRANTS_TO_ANY_MASTER",
        "GRANTS_WHILE_FENCED",
        "GRANTS_UNRECORDED",
        "RECORDS_DURING_ELECTION",
        "ANSWERS_AT_ONCE",
        "FORGETS_PROMISE",
        "ANY_COPY_ANSWERS"
      })
  void theReplicaLeaseNeedsEachOfItsRules(String rule) {
    assertThat(search("replica-lease.pml", "-D" + rule, SMALL_SEARCH))
        .contains("assertion violated isOldMasterStopped");
  }

  /** The verifier also reports no errors if a limit has cut the search short. */
  private static void assertCompleteWithoutViolation(String report) {
    assertThat(report)
        .contains("Full statespace search", "errors: 0")
        .doesNotContain("Search not completed", "depth too small", "MEMLIM", "out of memory");
  }

  private String searchWith(String modelSwitch) {
    return search("-DCOPIES=2 -DSORT_COPIES -D" + modelSwitch, SMALL_SEARCH);
  }

  private String search(String modelOptions, String compilerOptions) {
    return search("failover.pml", modelOptions, compilerOptions);
  }

  /** Generates, compiles and runs the verifier, and returns its report. */
  private String search(String model, String modelOptions, String compilerOptions) {
    run("spin " + modelOptions + " -a " + model);
    run("gcc " + compilerOptions + " -w -DSAFETY -DNOREDUCE -DMEMLIM=1024 -o pan pan.c");
    return run("./pan -n -w22");
  }

  /** Runs a command in the temporary directory, because spin writes to the current one. */
  private String run(String commandLine) {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", directory.toString()));
    command.addAll(List.of(commandLine.split(" ")));
    ExternalProgram.Output output = ExternalProgram.run(command, TIMEOUT);
    assertThat(output.status()).as("%s: %s", commandLine, output.text()).isZero();
    return output.text();
  }
}
