package io.vedette.lua.runtime;

/** A light userdata, such as {@code cjson.null}, which scripts can only pass and compare. */
public final class LuaPointer {
  public static final LuaPointer NULL = new LuaPointer("userdata: (nil)");

  private final String text;

  private LuaPointer(String text) {
    this.text = text;
  }

  @Override
  public String toString() {
    return text;
  }
}
