package io.vedette.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.lint.SourceTree.Source;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks which classes may use Akka and Netty, and that pure packages use no I/O or concurrency
 * APIs.
 */
class ImportTest {
  private static final String AKKA = "akka|scala";
  private static final String NETTY = "io\\.netty";
  private static final String OUTSIDE =
      "java\\.nio\\.(file|channels)|java\\.net|java\\.util\\.concurrent|org\\.slf4j";

  private static final List<Source> SOURCES =
      SourceTree.all().stream().filter(source -> !source.isTest()).toList();

  /** Allows shell classes, top-level wiring, and implementations of Akka's extension points. */
  private static boolean mayUseAkka(Source source) {
    return PurePackages.isShell(source.simpleName())
        || source
            .packageName()
            .matches("io\\.vedette\\.(node|node\\.process|sentinel)|.*\\.journal.*")
        || source
            .simpleName()
            .matches(".*(Dispatcher|Dispatchers|Configurator|Executor|EventLoops|Serializer)");
  }

  /** Allows the networking packages. */
  private static boolean mayUseNetty(Source source) {
    return source.packageName().matches(".*\\.(socket|loop|proxy|transport|api|wire)(\\..*)?")
        || source.packageName().equals("io.vedette.http")
        || PurePackages.isShell(source.simpleName())
        || source.simpleName().matches(".*(RespCodec|LivenessConnection|SentinelProcess)");
  }

  @Test
  void onlyAllowedClassesUseAkka() {
    assertThat(linesWith(source -> !mayUseAkka(source) && !mayUseNetty(source), AKKA)).isEmpty();
  }

  @Test
  void socketClassesUseNoAkkaTypeExceptActorRef() {
    assertThat(
            linesWith(
                source -> mayUseNetty(source) && !mayUseAkka(source),
                "(?!akka\\.actor\\.typed\\.ActorRef\\b)(" + AKKA + ")"))
        .isEmpty();
  }

  @Test
  void onlySocketClassesUseNetty() {
    assertThat(linesWith(source -> !mayUseNetty(source), NETTY)).isEmpty();
  }

  @Test
  void purePackagesDoNotUseAkkaNettyOrIo() {
    assertThat(
            linesWith(
                source -> PurePackages.isPure(source) && !mayUseAkka(source),
                String.join("|", AKKA, NETTY, OUTSIDE)))
        .isEmpty();
  }

  /** Returns the lines that refer to these packages, ignoring comments. */
  private static List<String> linesWith(Predicate<Source> which, String packages) {
    Pattern named = Pattern.compile("^(?! *(/?\\*|//)).*(?<![\\w.\"])(" + packages + ")\\.\\w");
    return SOURCES.stream().filter(which).flatMap(source -> source.linesWith(named)).toList();
  }
}
