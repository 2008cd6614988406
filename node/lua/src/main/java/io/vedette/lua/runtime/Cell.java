package io.vedette.lua.runtime;

/** A mutable upvalue: a local variable that closures share and can assign. */
public final class Cell {
  public Object value;

  private Cell(Object value) {
    this.value = value;
  }

  public static Cell of(Object value) {
    return new Cell(value);
  }
}
