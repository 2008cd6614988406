package io.vedette.node.machine;

import io.vedette.runtime.libc.Libc;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Lowers the scheduling priority of the JIT compiler threads, so that they delay the event loops
 * less when CPUs are scarce. The JVM's own option for this prints a warning unless the user is
 * root.
 */
public final class CompilerPriority {
  /** A compiler still gets a tenth of a busy CPU, so an overloaded process gets its fast code. */
  private static final int NICE_INCREMENT = 10;

  private static final int PRIO_PROCESS = 0;
  private static final Path THREADS = Path.of("/proc/self/task");

  /** The index of the nice value among the fields of {@code stat} that follow the thread's name. */
  private static final int NICE_FIELD = 16;

  private CompilerPriority() {}

  /**
   * Lowers the priority on Linux. Compiler threads that start later inherit it. Call it once, after
   * the startup, which needs the compilers.
   */
  public static void lower() {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        String stat = readStat(thread);
        if (stat.contains("(C1 CompilerThre") || stat.contains("(C2 CompilerThre")) {
          int id = Integer.parseInt(thread.getFileName().toString());
          String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
          int nice = Integer.parseInt(fields[NICE_FIELD]) + NICE_INCREMENT;
          Libc.setpriority(PRIO_PROCESS, id, nice);
        }
      }
    } catch (IOException e) {
      LoggerFactory.getLogger("Server").debug("The JIT compilers keep their priority", e);
    }
  }

  /** Returns an empty string if the thread has exited. */
  private static String readStat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException _) {
      return "";
    }
  }
}
