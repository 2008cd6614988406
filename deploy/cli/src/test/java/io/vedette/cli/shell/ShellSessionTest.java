package io.vedette.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Address;
import io.vedette.client.ReplyDecoder;
import io.vedette.client.RespClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ShellSessionTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  /**
   * Runs the input on a server that sends the replies, whose lines are separated by spaces here.
   */
  private String run(String input, String replies, boolean isRaw) throws IOException {
    printed.reset();
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RespClient client = RespClient.connect(Address.local(listener.getLocalPort()), 60_000);
        Socket server = listener.accept()) {
      server.getOutputStream().write(bytes(replies.replace(" ", "\r\n") + "\r\n"));
      server.shutdownOutput();
      new ShellSession(client, new PrintStream(printed), isRaw)
          .runLines(new ByteArrayInputStream(bytes(input)), "");
    }
    return printed.toString(StandardCharsets.ISO_8859_1);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  static Stream<Arguments> replies() {
    return Stream.of(
        Arguments.of("+OK", "OK", "OK"),
        Arguments.of("$2 OK", "\"OK\"", "OK"),
        Arguments.of("$3 \0ÿ\n", "\"\\x00\\xff\\n\"", "\0ÿ\n"),
        Arguments.of("$-1", "(nil)", ""),
        Arguments.of("-ERR", "(error) ERR", "ERR\n"),
        Arguments.of("*0", "(empty array)", ""),
        Arguments.of("*2 :1 *2 +a +b", "1) (integer) 1\n2) 1) a\n   2) b", "1\na\nb"),
        Arguments.of("%1 +a ,1.5", "1# a => (double) 1.5", "a 1.5"),
        Arguments.of("~1 #t", "1~ (true)", "(true)"),
        Arguments.of("|1 +a +b =5 txt:c", "c", "c"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("replies")
  void printsRepliesAsRedisCliDoes(String reply, String onTerminal, String inPipe)
      throws IOException {
    assertThat(run("any", reply, false)).isEqualTo(onTerminal + "\n");
    assertThat(run("any", reply, true)).isEqualTo(inPipe + "\n");
  }

  @Test
  void printsTheDeepestReply() throws IOException {
    String reply = "*1 ".repeat(ReplyDecoder.MAX_DEPTH) + "+a";
    assertThat(run("any", reply, false)).isEqualTo("1) ".repeat(ReplyDecoder.MAX_DEPTH) + "a\n");
    assertThat(run("any", reply, true)).isEqualTo("a\n");
  }

  @Test
  void alignsNumbersAndDoesNotQuoteReports() throws IOException {
    assertThat(run("any", "*10" + " +a".repeat(10), false)).endsWith("\n 9) a\n10) a\n");
    assertThat(run("CLIENT list", "$4 a\nb\n", false)).isEqualTo("a\nb\n");
  }

  @Test
  void skipsEmptyAndInvalidLinesAndStopsAtQuit() throws IOException {
    assertThat(run("\nget \"a\nping\nQUIT\nping", "+PONG +PONG", true))
        .isEqualTo("Invalid argument(s)\nPONG\n");
  }

  @Test
  void readsAllRepliesOfEachCommand() throws IOException {
    assertThat(
            run(
                "unsubscribe a b\nsubscribe\nping\nshutdown",
                "*1 +a *1 +b -ERR >1 +invalidate +PONG",
                true))
        .isEqualTo("a\nb\nERR\n\ninvalidate\nPONG\n");
  }

  @Test
  void aSubscriptionLastsUntilTheConnectionCloses() {
    assertThatThrownBy(() -> run("subscribe a", "*1 +subscribe *1 +one *1 +two", true))
        .isInstanceOf(EOFException.class);
    assertThat(printed).hasToString("subscribe\none\ntwo\n");
  }

  @Test
  void refusesToTurnRepliesOff() throws IOException {
    assertThat(run("CLIENT reply off\nping", "+PONG", true))
        .contains("not supported")
        .endsWith("PONG\n");
  }
}
