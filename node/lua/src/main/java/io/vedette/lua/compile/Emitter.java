package io.vedette.lua.compile;

import io.vedette.lua.compile.Constants.Field;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.Site;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Emits the bytecode of one function, and tracks its variable slots and its error sites. */
final class Emitter {
  private static final int MAX_SITES = 0xffff;

  final CodeBuilder code;
  final FunctionBody body;
  private final Constants constants;
  private final List<Site> sites = new ArrayList<>();
  private final Map<String, Integer> siteNumbers = new HashMap<>();
  private int nextSlot;

  Emitter(CodeBuilder code, FunctionBody body, Constants constants, int firstSlot) {
    this.code = code;
    this.body = body;
    this.constants = constants;
    this.nextSlot = firstSlot;
  }

  Site[] sites() {
    return sites.toArray(Site[]::new);
  }

  int newSlot() {
    return nextSlot++;
  }

  int newRealSlot() {
    nextSlot += 2;
    return nextSlot - 2;
  }

  /** Returns a mark for releasing the slots that are allocated after it. */
  int slotMark() {
    return nextSlot;
  }

  void releaseSlots(int mark) {
    nextSlot = mark;
  }

  /** Records the line and operand names for errors in the next instruction. */
  void site(int line, String... names) {
    site(new Site(line, names, false));
  }

  void site(Site site) {
    String key = site.line() + (site.tailCall() ? "t" : "") + String.join("\n", site.names());
    Integer number = siteNumbers.get(key);
    if (number == null) {
      if (sites.size() == MAX_SITES) {
        throw new IllegalArgumentException("too many places");
      }
      sites.add(site);
      number = sites.size();
      siteNumbers.put(key, number);
    }
    code.lineNumber(number);
  }

  void call(ClassDesc owner, String name, MethodTypeDesc type) {
    code.invokestatic(owner, name, type);
  }

  void string(LuaString value) {
    field(constants.of(value, Jvm.STRING));
  }

  void boxedNumber(Double value) {
    field(constants.of(value, Jvm.DOUBLE));
  }

  private void field(Field field) {
    code.getstatic(Jvm.CHUNK, field.name(), field.type());
  }

  void box() {
    code.invokestatic(Jvm.DOUBLE, "valueOf", Jvm.BOX_REAL);
  }

  void meter() {
    code.getstatic(Jvm.CHUNK, ChunkWriter.METER, Jvm.METER);
  }

  void globals() {
    code.getstatic(Jvm.CHUNK, ChunkWriter.GLOBALS, Jvm.TABLE);
  }

  /** Whether a variable names the very function that is being compiled. */
  boolean isSelf(Local local) {
    return local.function == body && !local.reassigned;
  }

  /**
   * Pushes what a closure captures: the variable's cell, or its value if it is never reassigned.
   */
  void capture(Local local) {
    if (isSelf(local)) {
      code.aload(0);
    } else if (local.owner != body) {
      captured(local);
    } else if (local.numeric) {
      code.dload(local.slot);
      box();
    } else {
      code.aload(local.slot);
    }
  }

  private void captured(Local local) {
    code.aload(0)
        .getfield(Jvm.CLOSURE, "captured", Jvm.OBJECTS)
        .loadConstant(body.captures.indexOf(local))
        .aaload();
  }

  /** Pushes a variable's value as an object. */
  void load(Local local) {
    capture(local);
    if (local.isShared()) {
      if (local.owner != body) {
        code.checkcast(Jvm.CELL);
      }
      code.getfield(Jvm.CELL, "value", Jvm.OBJECT);
    }
  }

  /** Pushes a numeric variable's value as a double. */
  void loadReal(Local local) {
    if (local.owner == body) {
      code.dload(local.slot);
    } else {
      captured(local);
      code.checkcast(Jvm.DOUBLE).invokevirtual(Jvm.DOUBLE, "doubleValue", Jvm.TO_REAL);
    }
  }

  /**
   * Allocates a new variable's slot and stores the value from the stack, which is a double if the
   * variable is numeric.
   */
  void declare(Local local) {
    if (local.numeric) {
      local.slot = newRealSlot();
      code.dstore(local.slot);
    } else {
      local.slot = newSlot();
      initialize(local);
    }
  }

  /** Stores the object on the stack as a variable's first value. */
  void initialize(Local local) {
    if (local.isShared()) {
      call(Jvm.CELL, "of", Jvm.NEW_CELL);
    }
    code.astore(local.slot);
  }

  /**
   * Stores the value from the stack in an existing variable. It is a double if the variable is
   * numeric.
   */
  void store(Local local) {
    if (local.isShared()) {
      if (local.owner == body) {
        code.aload(local.slot);
      } else {
        captured(local);
        code.checkcast(Jvm.CELL);
      }
      code.swap().putfield(Jvm.CELL, "value", Jvm.OBJECT);
    } else if (local.numeric) {
      code.dstore(local.slot);
    } else {
      code.astore(local.slot);
    }
  }
}
