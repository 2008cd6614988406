package io.vedette.bench;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;

/** Samples where a server thread spends CPU time, using the profiler of the server's JVM. */
final class LayerSamples {
  /** Lets the profiler attribute samples to inlined methods. */
  static final String JVM_OPTIONS = "-XX:+UnlockDiagnosticVMOptions -XX:+DebugNonSafepoints";

  private static final String EVENT = "jdk.CPUTimeSample";
  private static final String SETTINGS =
      """
      <?xml version="1.0" encoding="UTF-8"?>
      <configuration version="2.0">
        <event name="jdk.CPUTimeSample">
          <setting name="enabled">true</setting>
          <setting name="throttle">1 ms</setting>
        </event>
      </configuration>
      """;
  private static final String RECORDING = "layers";
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(30);

  private final ProcessId server;
  private final Path settings;
  private final Path file;

  LayerSamples(ProcessId server, Path directory) throws IOException {
    this.server = server;
    this.settings = Files.writeString(directory.resolve("samples.jfc"), SETTINGS);
    this.file = directory.resolve("samples.jfr");
  }

  void begin() {
    tell("JFR.start", "name=" + RECORDING, "settings=" + settings, "filename=" + file);
  }

  /** Each layer's share of the time since {@link #begin}. */
  Map<Layer, Double> end(String thread) throws IOException {
    tell("JFR.stop", "name=" + RECORDING);
    Map<Layer, Double> shares = new EnumMap<>(Layer.class);
    int samples = 0;
    try (RecordingFile recording = new RecordingFile(file)) {
      while (recording.hasMoreEvents()) {
        RecordedEvent event = recording.readEvent();
        if (event.getEventType().getName().equals(EVENT) && isFromThread(thread, event)) {
          shares.merge(layer(event.getStackTrace()), 1.0, Double::sum);
          samples++;
        }
      }
    }
    if (samples == 0) {
      throw new ClusterException(
          "the JVM profiler recorded no samples; it requires JDK 25 on Linux");
    }
    double all = samples;
    shares.replaceAll((layer, count) -> count / all);
    return shares;
  }

  private void tell(String... words) {
    Path tool = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    if (!Files.isExecutable(tool)) {
      throw new ClusterException("this benchmark requires a full JDK: " + tool + " was not found");
    }
    List<String> command =
        Stream.concat(Stream.of(tool.toString(), Long.toString(server.pid())), Stream.of(words))
            .toList();
    ExternalProgram.Output answer = ExternalProgram.run(command, WAIT_TIMEOUT);
    if (answer.status() != 0) {
      throw new ClusterException("the JVM profiler failed: " + answer.text());
    }
  }

  private static boolean isFromThread(String thread, RecordedEvent event) {
    RecordedThread sampled = event.getThread();
    return sampled != null && thread.equals(sampled.getJavaName());
  }

  private static Layer layer(RecordedStackTrace stack) {
    if (stack == null || stack.getFrames().isEmpty()) {
      return Layer.OTHER;
    }
    List<RecordedFrame> frames = stack.getFrames();
    return Layer.of(
        frames.stream().map(frame -> frame.getMethod().getType().getName()).toList(),
        frames.getFirst().getType().equals("Native"));
  }
}
