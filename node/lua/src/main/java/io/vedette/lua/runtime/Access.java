package io.vedette.lua.runtime;

/** Implements Lua's table reads and writes, honoring metatables. */
public final class Access {
  private static final LuaString INDEX = LuaString.of("__index");
  private static final LuaString NEW_INDEX = LuaString.of("__newindex");
  private static final int MAX_CHAIN_LENGTH = 100;

  private Access() {}

  public static Object get(Object object, LuaString key) {
    if (object instanceof LuaTable table) {
      Object value = table.get(key);
      if (value != null || table.metatable() == null) {
        return value;
      }
    }
    return inherited(object, key);
  }

  public static Object get(Object object, double key) {
    if (object instanceof LuaTable table) {
      Object value = table.get(key);
      if (value != null || table.metatable() == null) {
        return value;
      }
    }
    return inherited(object, key);
  }

  public static Object get(Object object, Object key) {
    if (object instanceof LuaTable table) {
      Object value = table.get(key);
      if (value != null || table.metatable() == null) {
        return value;
      }
    }
    return inherited(object, key);
  }

  /** Looks up the function for {@code object:name(...)}. */
  public static LuaFunction method(Object object, LuaString name) {
    return Calls.function(get(object, name));
  }

  private static Object inherited(Object object, Object key) {
    Object at = object;
    for (int i = 0; i < MAX_CHAIN_LENGTH; i++) {
      Object handler = Metatables.event(at, INDEX);
      if (handler == null) {
        if (at instanceof LuaTable) {
          return null;
        }
        throw OperatorErrors.type("index", 0, at);
      }
      if (handler instanceof LuaFunction function) {
        return Calls.nested(function, at, key);
      }
      if (handler instanceof LuaTable table) {
        Object value = table.get(key);
        if (value != null) {
          return value;
        }
      }
      at = handler;
    }
    throw OperatorErrors.text("loop in gettable");
  }

  public static void set(Object object, LuaString key, Object value) {
    if (object instanceof LuaTable table && table.metatable() == null && !table.isReadOnly()) {
      table.set(key, value);
    } else {
      setOther(object, key, value);
    }
  }

  public static void set(Object object, double key, Object value) {
    if (object instanceof LuaTable table
        && table.metatable() == null
        && !table.isReadOnly()
        && key == key) {
      table.set(key, value);
    } else {
      setOther(object, key, value);
    }
  }

  public static void set(Object object, Object key, Object value) {
    if (key instanceof Double number) {
      set(object, number.doubleValue(), value);
    } else {
      setOther(object, key, value);
    }
  }

  private static void setOther(Object object, Object key, Object value) {
    Object at = object;
    for (int i = 0; i < MAX_CHAIN_LENGTH; i++) {
      Object handler = null;
      if (at instanceof LuaTable table) {
        if (table.metatable() != null && table.get(key) == null) {
          handler = table.metatable().get(NEW_INDEX);
        }
        if (handler == null) {
          setRaw(table, key, value);
          return;
        }
        checkWritable(table);
      } else {
        handler = Metatables.event(at, NEW_INDEX);
        if (handler == null) {
          throw OperatorErrors.type("index", 0, at);
        }
      }
      if (handler instanceof LuaFunction function) {
        Calls.nested(function, at, key, value);
        return;
      }
      at = handler;
    }
    throw OperatorErrors.text("loop in settable");
  }

  /** Implements {@code rawset}, which ignores the metatable but not the read-only flag. */
  public static void setRaw(LuaTable table, Object key, Object value) {
    checkWritable(table);
    if (key == null) {
      throw OperatorErrors.text("table index is nil");
    }
    if (key instanceof Double number && number.isNaN()) {
      throw OperatorErrors.text("table index is NaN");
    }
    table.set(key, value);
  }

  public static void checkWritable(LuaTable table) {
    if (table.isReadOnly()) {
      throw OperatorErrors.text("Attempt to modify a readonly table");
    }
  }
}
