package io.vedette.lua.runtime;

import java.util.function.Supplier;

/**
 * The stack frame of a chunk that is being interpreted. Such a chunk defines no functions and is
 * called only by the host, so a script has at most one.
 */
public final class InterpretedFrame {
  private final String source;
  private final Supplier<Site> position;

  /**
   * Creates a frame.
   *
   * @param position returns the operation that is being executed
   */
  public InterpretedFrame(String source, Supplier<Site> position) {
    this.source = source;
    this.position = position;
  }

  /** Runs the chunk. {@link SourceLocation} finds this call on the Java stack. */
  public Object run(ResourceMeter meter, Supplier<Object> chunk) {
    InterpretedFrame outer = meter.interpreted;
    meter.interpreted = this;
    try {
      return chunk.get();
    } finally {
      meter.interpreted = outer;
    }
  }

  SourceLocation.Level level(boolean calledLua) {
    return SourceLocation.Level.of(source, position.get(), calledLua);
  }
}
