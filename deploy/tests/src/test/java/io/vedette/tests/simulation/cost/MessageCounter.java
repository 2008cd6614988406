package io.vedette.tests.simulation.cost;

import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts the data plane's messages among some processes, without heartbeats. A message is what one
 * read of a socket returns, so a batch of commands counts once.
 */
final class MessageCounter {
  private static final Pattern HEARTBEATS =
      Pattern.compile("(\\*1\r\n\\$4\r\nPING\r\n|\\+PONG\r\n)+");
  private static final String ACKNOWLEDGMENT = "\r\nREPLCONF\r\n$3\r\nACK\r\n";

  private final List<SimProcess> processes;
  private final Map<SimSocket, String> lastAcknowledgments = new HashMap<>();
  private long count;

  MessageCounter(List<SimProcess> processes) {
    this.processes = processes;
  }

  long count() {
    return count;
  }

  void onRead(SimSocket socket, byte[] bytes) {
    if (!processes.contains(socket.owner()) || !processes.contains(socket.remote())) {
      return;
    }
    String message = new String(bytes, StandardCharsets.ISO_8859_1);
    if (!isHeartbeat(socket, message)) {
      count++;
    }
    if (message.contains(ACKNOWLEDGMENT)) {
      lastAcknowledgments.put(socket, message.substring(message.lastIndexOf('*')));
    }
  }

  /** The heartbeat of a replica repeats its last acknowledgment. */
  private boolean isHeartbeat(SimSocket socket, String message) {
    return HEARTBEATS.matcher(message).matches() || message.equals(lastAcknowledgments.get(socket));
  }
}
