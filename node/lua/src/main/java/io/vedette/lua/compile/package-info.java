/**
 * Compiles the syntax tree of a Lua chunk to JVM bytecode in a hidden class. Start with {@code
 * ChunkCompiler}. {@code ChunkWriter} generates the class and {@code FunctionWriter} each function,
 * using {@code Statements} and {@code Expressions}.
 */
package io.vedette.lua.compile;
