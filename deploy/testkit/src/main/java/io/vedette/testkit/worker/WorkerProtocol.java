package io.vedette.testkit.worker;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Function;

/**
 * Exchanges requests and replies with a worker JVM, as one line each on its standard streams. All
 * other lines are the output of the tests or of the JVM.
 */
public final class WorkerProtocol {
  private static final String PREFIX = "vedette-worker-message ";

  private WorkerProtocol() {}

  /** Answers requests until the parent process closes the input or exits. */
  public static <R> void serve(Class<R> requestType, Function<R, Serializable> handler)
      throws IOException {
    // A hung test and its servers must not outlive the run.
    Runtime runtime = Runtime.getRuntime();
    runtime.addShutdownHook(
        new Thread(
            () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> runtime.exit(1)));
    // Threads that tests have left would keep the JVM alive after an error.
    Thread.currentThread()
        .setUncaughtExceptionHandler((thread, error) -> {
          thread.getThreadGroup().uncaughtException(thread, error);
          runtime.exit(1);
        });
    PrintStream replies = System.out;
    // With a single stream, no other thread can print into the middle of a reply.
    System.setErr(replies);
    BufferedReader requests =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.setIn(InputStream.nullInputStream());
    for (String line; (line = requests.readLine()) != null; ) {
      // The last line of a test's output may be unfinished.
      replies.print("\n" + encode(handler.apply(decode(line, requestType))));
      replies.flush();
    }
    runtime.exit(0);
  }

  static boolean isMessage(String line) {
    return line.startsWith(PREFIX);
  }

  static String encode(Serializable message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(message);
    }
    return PREFIX + Base64.getEncoder().encodeToString(bytes.toByteArray()) + "\n";
  }

  static <T> T decode(String line, Class<T> type) throws IOException {
    byte[] bytes = Base64.getDecoder().decode(line.substring(PREFIX.length()));
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
      return type.cast(in.readObject());
    } catch (ClassNotFoundException e) {
      throw new IOException(e);
    }
  }
}
