package io.vedette.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes all keys, functions and cached scripts of a server over a client connection.
 *
 * @param password the server's password; empty if none
 */
record FlushAllClient(String password) {
  private static final List<String> COMMANDS =
      List.of("FLUSHALL", "FUNCTION FLUSH", "SCRIPT FLUSH");

  /**
   * Sends the commands on a new connection.
   *
   * @throws IOException with the server's error if it rejects one
   */
  void by(Socket socket) throws IOException {
    List<String> commands = new ArrayList<>(COMMANDS);
    StringBuilder request = new StringBuilder();
    if (!password.isEmpty()) {
      commands.addFirst("AUTH");
      request.append("*2\r\n$4\r\nAUTH\r\n$").append(password.length()).append("\r\n");
      request.append(password).append("\r\n");
    }
    COMMANDS.forEach(command -> request.append(command).append("\r\n"));
    // The configuration stores the password with one char per byte.
    socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
    BufferedReader replies =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    for (String command : commands) {
      String reply = replies.readLine();
      if (!"+OK".equals(reply)) {
        throw new IOException(command + " failed on the server: " + reply);
      }
    }
  }
}
