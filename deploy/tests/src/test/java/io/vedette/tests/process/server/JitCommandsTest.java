package io.vedette.tests.process.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandHandler;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the names in the launcher's {@code jit-commands}. The JVM ignores an outdated name. */
class JitCommandsTest {
  private static final String PREFIX = "dontinline ";

  static List<String> patterns() throws IOException {
    return Files.readAllLines(Checkout.resolve("deploy/package/jit-commands")).stream()
        .filter(line -> line.startsWith(PREFIX))
        .map(line -> line.substring(PREFIX.length()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("patterns")
  void theMethodExists(String pattern) throws ClassNotFoundException {
    String[] classAndMethod = pattern.split("::");
    if (classAndMethod[0].equals("*")) {
      assertThat(classAndMethod[1])
          .isIn(
              "channelRead",
              "channelReadComplete",
              signatureOf(CommandHandler.class.getMethods()[0]));
    } else {
      Class<?> type = Class.forName(classAndMethod[0], false, getClass().getClassLoader());
      assertThat(type.getDeclaredMethods()).extracting(Method::getName).contains(classAndMethod[1]);
    }
  }

  private static String signatureOf(Method method) {
    return method.getName()
        + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
            .descriptorString();
  }
}
