package io.vedette.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.runtime.state.ProtocolState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the allowed dependencies between modules and packages, and the contents of actor messages.
 */
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.vedette");

  /** The layers above the servers: the command line, drills and benchmarks. */
  private static final String[] ABOVE_SERVERS = {
    "io.vedette.deploy..",
    "io.vedette.cli..",
    "io.vedette.cluster..",
    "io.vedette.embedded..",
    "io.vedette.bench..",
    "io.vedette.drill.."
  };

  /** Treats every package, including each subpackage, as a separate slice. */
  private static final SliceAssignment PACKAGES =
      new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
          return SliceIdentifier.of(type.getPackageName());
        }

        @Override
        public String getDescription() {
          return "packages, at every level";
        }
      };

  @Test
  void nodeDoesNotDependOnSentinel() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.vedette.node..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.vedette.sentinel.."));
  }

  @Test
  void sentinelDoesNotDependOnNode() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.vedette.sentinel..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.vedette.node.."));
  }

  @Test
  void sharedModulesDoNotDependOnNodeOrSentinel() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                "io.vedette.runtime..",
                "io.vedette.offheap..",
                "io.vedette.protocol..",
                "io.vedette.auth..",
                "io.vedette.transport..",
                "io.vedette.client..",
                "io.vedette.backup..",
                "io.vedette.control..",
                "io.vedette.http..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vedette.node..", "io.vedette.sentinel.."));
  }

  @Test
  void serversDoNotDependOnHigherLayers() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(ABOVE_SERVERS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ABOVE_SERVERS));
  }

  /** Only the command line may depend on benchmarks and drills. */
  @Test
  void onlyTheCliDependsOnBenchmarksAndDrills() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages("io.vedette.bench..", "io.vedette.drill..")
            .and()
            .doNotHaveSimpleName("VedetteCommand")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vedette.bench..", "io.vedette.drill.."));
  }

  /** The import lint reads only source text, so every use of a library must be visible there. */
  @ParameterizedTest
  @ValueSource(strings = {"akka.", "io.netty."})
  void libraryUseIsVisibleInTheSource(String library) throws IOException {
    Set<String> users = new TreeSet<>();
    for (JavaClass type : CLASSES) {
      if (type.getDirectDependenciesFromSelf().stream()
          .anyMatch(
              one -> one.getTargetClass().getBaseComponentType().getName().startsWith(library))) {
        users.add(type.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java");
      }
    }
    assertThat(users).isNotEmpty();
    for (Path module : Modules.directories()) {
      for (String user : List.copyOf(users)) {
        Path source = module.resolve("src/main/java").resolve(user);
        if (Files.isRegularFile(source) && Files.readString(source).contains(library)) {
          users.remove(user);
        }
      }
    }
    assertThat(users).isEmpty();
  }

  @Test
  void packagesHaveNoCycles() {
    check(slices().assignedFrom(PACKAGES).should().beFreeOfCycles());
  }

  @Test
  void theProxyHasNoPublicMutableFields() {
    check(
        fields()
            .that()
            .areDeclaredInClassesThat()
            .resideInAPackage("io.vedette.node.proxy..")
            .and()
            .arePublic()
            .should()
            .beFinal());
  }

  /** The engine receives its subsystems only as a list of interfaces. */
  @Test
  void theEngineDoesNotDependOnSubsystems() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.vedette.node.engine..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.vedette.node.subsystem..",
                "io.vedette.node.copy..",
                "io.vedette.node.process..",
                "io.vedette.node.proxy.."));
  }

  @Test
  void subsystemsDoNotDependOnTheProxyOrTheProcess() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.vedette.node.subsystem..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.vedette.node.copy..", "io.vedette.node.process..", "io.vedette.node.proxy.."));
  }

  /** These classes are public only so that the keyspace's packages can share them. */
  @Test
  void onlyTheKeyspaceTouchesItsTables() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage("io.vedette.store.keyspace..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                ".*\\.keyspace\\.table\\.(EntryTable|Segment|EntrySlots|SlabAllocator|EntrySlab)"));
  }

  @ParameterizedTest
  @CsvSource({
    "replication.master, replication.replica",
    "replication.replica, replication.master",
    "subsystem.transaction.participant, subsystem.transaction.coordinator",
    "subsystem.transaction.coordinator, subsystem.transaction.participant",
    "upstream.subscription, upstream.queue"
  })
  void separateConcernsDoNotDependOnEachOther(String one, String other) {
    check(
        noClasses()
            .that()
            .resideInAPackage(".." + one)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(".." + other));
  }

  /** A closure hides the protocol, and lets one actor run on the state of another. */
  @Test
  void actorMessagesCarryNoClosures() {
    assertThat(ActorProtocols.protocols(CLASSES)).contains(ShardMessage.class);
    assertThat(ActorProtocols.closures(CLASSES)).isEmpty();
  }

  /** A feature can be read and tested alone only if it does not stand on many others. */
  @Test
  void chainsOfDependenciesBetweenSubsystemsAreShort() {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClass type : CLASSES) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        String from = subsystemOf(type);
        String to = subsystemOf(dependency.getTargetClass());
        if (from != null && to != null && !from.equals(to)) {
          uses.computeIfAbsent(from, _ -> new TreeSet<>()).add(to);
        }
      }
    }
    assertThat(uses.keySet())
        .isNotEmpty()
        .allSatisfy(first -> assertThat(longestChain(first, uses)).hasSizeLessThanOrEqualTo(6));
  }

  private static String subsystemOf(JavaClass type) {
    String[] parts = type.getPackageName().split("\\.");
    return type.getPackageName().startsWith("io.vedette.node.subsystem.") ? parts[4] : null;
  }

  private static List<String> longestChain(String first, Map<String, Set<String>> uses) {
    List<String> rest =
        uses.getOrDefault(first, Set.of()).stream()
            .map(next -> longestChain(next, uses))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    return Stream.concat(Stream.of(first), rest.stream()).toList();
  }

  @Test
  void refusalsAreTypesInsteadOfTexts() {
    check(
        noMethods()
            .that()
            .areDeclaredInClassesThat()
            .resideInAnyPackage(
                "io.vedette.node..",
                "io.vedette.store..",
                "io.vedette.auth..",
                "io.vedette.sentinel..")
            .and()
            .haveNameMatching("refusal.*|[a-z]+[A-Za-z]*Refusal")
            .should()
            .haveRawReturnType(String.class));
  }

  /** An optional text cannot tell a caller whether a request is refused or may succeed later. */
  @Test
  void theSentinelReturnsNoOptionalText() {
    assertThat(
            CLASSES.stream()
                .filter(type -> type.getPackageName().startsWith("io.vedette.sentinel"))
                .filter(type -> !type.isRecord())
                .flatMap(type -> type.getMethods().stream())
                .filter(method ->
                    method.getReturnType().getName().equals("java.util.Optional<java.lang.String>"))
                .map(JavaCodeUnit::getFullName))
        .isEmpty();
  }

  /** Covers each field whose type is named like a state and declared in the same package. */
  @Test
  void everyProtocolStateIsSetByOneMethodThatChecksTheTransition() {
    Map<String, List<String>> gates = new TreeMap<>();
    for (JavaClass owner : CLASSES) {
      for (JavaField field : owner.getFields()) {
        JavaClass type = field.getRawType();
        boolean isState =
            type.isAssignableTo(ProtocolState.class)
                || type.isEnum() && type.getSimpleName().matches(".*(State|Stage|Phase|Step)");
        if (isState
            && type.getPackage().equals(owner.getPackage())
            && !field.getModifiers().contains(JavaModifier.FINAL)) {
          gates.put(
              field.getFullName(),
              field.getAccessesToSelf().stream()
                  .filter(access -> access.getAccessType() == AccessType.SET)
                  .map(JavaFieldAccess::getOrigin)
                  .filter(writer -> !writer.isConstructor())
                  .map(writer -> checksTransition(writer) ? writer.getName() : "unchecked")
                  .distinct()
                  .toList());
        }
      }
    }
    assertThat(gates)
        .hasSizeGreaterThan(20)
        .allSatisfy((field, writers) ->
            assertThat(writers).as(field).hasSize(1).doesNotContain("unchecked"));
  }

  private static boolean checksTransition(JavaCodeUnit writer) {
    return writer.getMethodCallsFromSelf().stream()
        .anyMatch(call ->
            call.getName().equals("transitionTo")
                && call.getTargetOwner().isAssignableTo(ProtocolState.class));
  }

  @Test
  void booleanQueriesNeitherAssignFieldsNorLog() {
    assertThat(
            CLASSES.stream()
                .flatMap(owner -> owner.getMethods().stream())
                .filter(method -> method.getName().matches("(is|has|are)[A-Z].*"))
                .filter(ArchitectureTest::assignsOrLogs)
                .map(JavaCodeUnit::getFullName))
        .isEmpty();
  }

  private static boolean assignsOrLogs(JavaCodeUnit method) {
    return method.getFieldAccesses().stream().anyMatch(it -> it.getAccessType() == AccessType.SET)
        || method.getMethodCallsFromSelf().stream()
            .filter(call -> call.getTargetOwner().getName().equals("org.slf4j.Logger"))
            .anyMatch(call -> !call.getName().endsWith("Enabled"));
  }

  private static void check(ArchRule rule) {
    rule.allowEmptyShould(true).check(CLASSES);
  }
}
