package io.vedette.bench;

import java.util.List;

/** The server layers to which a command's CPU time is attributed, from the socket inward. */
enum Layer {
  KERNEL("kernel"),
  TRANSPORT("Netty"),
  PARSER("parser"),
  ACTOR("Akka"),
  DISPATCH("dispatch"),
  COMMAND("command"),
  KEY_SPACE("key space"),
  LOG("log"),
  REPLY("reply"),
  OTHER("other");

  private record Owner(String prefix, Layer layer) {}

  /** Maps class name prefixes to layers. The first match wins. */
  private static final List<Owner> OWNERS =
      List.of(
          new Owner("io.netty.", TRANSPORT),
          new Owner("akka.", ACTOR),
          new Owner("io.vedette.protocol.resp.Reply", REPLY),
          new Owner("io.vedette.protocol.resp.", PARSER),
          new Owner("io.vedette.transport.", TRANSPORT),
          new Owner("io.vedette.offheap.", KEY_SPACE),
          new Owner("io.vedette.node.engine.socket.", TRANSPORT),
          new Owner("io.vedette.store.keyspace.", KEY_SPACE),
          new Owner("io.vedette.store.", COMMAND),
          new Owner("io.vedette.node.log.", LOG),
          new Owner("io.vedette.node.subsystem.replication.", LOG),
          new Owner("io.vedette.node.subsystem.aof.", LOG),
          new Owner("io.vedette.", DISPATCH));

  private final String label;

  Layer(String label) {
    this.label = label;
  }

  String label() {
    return label;
  }

  /**
   * Returns the layer of the innermost frame that has one, so JDK code counts toward its caller.
   *
   * @param classes the classes of the frames, innermost first
   * @param inKernel whether the innermost frame is a native call
   */
  static Layer of(List<String> classes, boolean inKernel) {
    if (inKernel) {
      return KERNEL;
    }
    for (String name : classes) {
      for (Owner owner : OWNERS) {
        if (name.startsWith(owner.prefix)) {
          return owner.layer;
        }
      }
    }
    return OTHER;
  }
}
