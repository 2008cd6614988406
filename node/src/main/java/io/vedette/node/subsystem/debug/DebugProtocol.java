package io.vedette.node.subsystem.debug;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import java.nio.charset.StandardCharsets;

/**
 * Implements DEBUG PROTOCOL: returns Redis's sample reply of each type, to test client libraries.
 */
final class DebugProtocol {
  private DebugProtocol() {}

  static void reply(ReplyBuffer reply, String type) {
    boolean resp3 = reply.protocol() == 3;
    switch (type) {
      case "string" -> reply.bulk("Hello World");
      case "integer" -> reply.integer(12345);
      case "double" -> reply.doubleText("3.141");
      case "null" -> reply.nullBulk();
      case "array" -> {
        reply.array(3);
        numbers(reply);
      }
      case "set" -> {
        reply.set(3);
        numbers(reply);
      }
      case "map" -> {
        reply.map(3);
        for (int i = 0; i < 3; i++) {
          reply.integer(i);
          reply.bool(i == 1);
        }
      }
      case "attrib" -> {
        if (resp3) {
          line(reply, "|1");
          reply.bulk("key-popularity");
          reply.array(2);
          reply.bulk("key:123");
          reply.integer(90);
        }
        reply.bulk("Some real reply following the attribute");
      }
      case "push" -> {
        if (!resp3) {
          throw new CommandError("ERR RESP2 is not supported by this command");
        }
        reply.push(2);
        reply.bulk("server-cpu-usage");
        reply.integer(42);
        reply.bulk("Some real reply following the push reply");
      }
      case "true" -> reply.bool(true);
      case "false" -> reply.bool(false);
      case "verbatim" -> reply.verbatim("This is a verbatim\nstring");
      case "bignum" -> {
        String number = "1234567999999999999999999999999999999";
        if (resp3) {
          line(reply, "(" + number);
        } else {
          reply.bulk(number);
        }
      }
      default ->
          throw new CommandError(
              "ERR Wrong protocol type name. Please use one of the following:"
                  + " string|integer|double|bignum|null|array|set|map|attrib|push|verbatim|true|false");
    }
  }

  private static void numbers(ReplyBuffer reply) {
    for (int i = 0; i < 3; i++) {
      reply.integer(i);
    }
  }

  private static void line(ReplyBuffer reply, String text) {
    reply.raw((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }
}
