package io.vedette.lua.proof;

/** Stands for a class of Lua values. Nil and false need none, because no command accepts them. */
sealed interface AbstractValue permits Operand, AbstractTable, AbstractFunction, Builtin {}
