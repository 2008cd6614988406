package io.vedette.testkit.suite;

import io.vedette.testkit.worker.TestClass;
import java.util.regex.Pattern;

/**
 * Selects tests by name, as {@code Class} or {@code Class#method}. A {@code *} matches any text.
 *
 * @param text the pattern as the user has written it
 */
record TestPattern(String text) {
  boolean matches(TestClass test) {
    return test.simpleName().matches(classRegex());
  }

  /**
   * Returns whether the pattern selects a result of this class, or the class as a whole failed or
   * was skipped.
   */
  boolean matches(String simpleClassName, TestResult result) {
    return simpleClassName.matches(classRegex())
        && (!result.name().contains("#")
            || result.name().matches("[^#]*#(" + methodRegex() + ")( .*)?"));
  }

  private String classRegex() {
    return toRegex(text.split("#", 2)[0]);
  }

  /** Returns a regular expression for the names of the selected methods. */
  String methodRegex() {
    return text.contains("#") ? toRegex(text.split("#", 2)[1]) : ".*";
  }

  private static String toRegex(String glob) {
    return Pattern.quote(glob).replace("*", "\\E.*\\Q");
  }
}
