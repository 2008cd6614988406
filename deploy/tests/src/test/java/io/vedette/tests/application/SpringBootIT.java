package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.Release;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds {@code vedette-embedded-cluster}, and runs the tests of an application that depends on it.
 * Maven uses a temporary local repository, whose only artifacts of Vedette are those of this build.
 */
class SpringBootIT {
  private static final String BUNDLE = "vedette-embedded-cluster";
  private static final Path BUNDLE_MODULE = Checkout.resolve("deploy/bundle");

  /** Includes the downloads on a new machine. */
  private static final Duration MAVEN_TIMEOUT = Duration.ofMinutes(10);

  private static final String JVM_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  @TempDir static Path repository;

  @BeforeAll
  static void installBundle() throws Exception {
    linkOtherArtifacts();
    Path parent = Checkout.resolve("pom.xml");
    Files.copy(parent, installed("vedette", ".pom"));
    for (String module : find("<module>(.+)</module>", parent)) {
      Path pom = Checkout.resolve(module + "/pom.xml");
      String name = find("(?m)^  <artifactId>(.+)</artifactId>", pom).getFirst();
      Path jar = pom.resolveSibling("target/" + name + "-" + Release.VERSION + ".jar");
      // A build has not always packaged the modules that the bundle does not need.
      if (!name.equals(BUNDLE) && Files.exists(jar)) {
        Files.copy(pom, installed(name, ".pom"));
        Files.copy(jar, installed(name, ".jar"));
      }
    }
    runMaven(BUNDLE_MODULE, "install", "-Dmaven.test.skip=true");
  }

  /** Shares all other downloads with the user's repository, which is where JUnit comes from. */
  private static void linkOtherArtifacts() throws Exception {
    Path shared = Path.of(Test.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    while (!shared.endsWith("org/junit")) {
      shared = shared.getParent();
    }
    shared = shared.getParent().getParent();
    linkChildren(shared, repository, "io");
    linkChildren(shared.resolve("io"), Files.createDirectory(repository.resolve("io")), "vedette");
  }

  private static void linkChildren(Path from, Path to, String except) throws IOException {
    try (Stream<Path> children = Files.list(from)) {
      for (Path child : children.filter(it -> !it.endsWith(except)).toList()) {
        Files.createSymbolicLink(to.resolve(child.getFileName()), child);
      }
    }
  }

  private static List<String> find(String regex, Path file) throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(file))
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private static Path installed(String artifact, String suffix) throws IOException {
    return Files.createDirectories(repository.resolve("io/vedette", artifact, Release.VERSION))
        .resolve(artifact + "-" + Release.VERSION + suffix);
  }

  @Test
  void theBundleHasNoFileThatALibraryCouldHaveToo() throws IOException {
    try (JarFile jar = new JarFile(installed(BUNDLE, ".jar").toFile())) {
      assertThat(jar.stream().filter(it -> !it.isDirectory()).map(ZipEntry::getName))
          .contains("io/vedette/node/Vedette.class", "io/vedette/embedded/VedetteCluster.class")
          .filteredOn(name -> !name.matches("io/vedette/.*|vedette-.*\\.conf|META-INF/MANIFEST.MF"))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"boot-3", "boot-4"})
  void theApplicationPassesItsTests(String profile, @TempDir Path directory) throws Exception {
    Path sources = BUNDLE_MODULE.resolve("src/it/shop");
    Path project = directory.resolve("shop");
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(it -> !it.startsWith(sources.resolve("target"))).toList()) {
        Files.copy(file, project.resolve(sources.relativize(file)));
      }
    }
    String output =
        runMaven(
            project,
            "test",
            "-P" + profile,
            "-Dvedette.version=" + Release.VERSION,
            "-DargLine=" + JVM_OPTIONS);
    assertThat(output)
        .containsPattern("Tests run: [1-9]\\d+, Failures: 0, Errors: 0, Skipped: 0\\R")
        .doesNotContain("NoClassDefFoundError", "NoSuchMethodError", "called by io.vedette");
  }

  private static String runMaven(Path project, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("mvn", "-B", "-ntp", "-Dmaven.repo.local=" + repository));
    command.addAll(List.of(arguments));
    Path log = Files.createTempFile(repository, "maven", ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().merge("MAVEN_OPTS", JVM_OPTIONS, (own, _) -> own);
    Process maven = builder.start();
    try {
      boolean hasEnded = maven.waitFor(MAVEN_TIMEOUT);
      String output = Files.readString(log);
      System.out.println(output);
      assertThat(hasEnded && maven.exitValue() == 0)
          .withFailMessage(
              () -> command + " failed:\n" + output.substring(Math.max(0, output.length() - 6_000)))
          .isTrue();
      return output;
    } finally {
      maven.descendants().forEach(ProcessHandle::destroyForcibly);
      maven.destroyForcibly();
    }
  }
}
