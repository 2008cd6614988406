/**
 * Parses Lua source into a syntax tree, and reports syntax errors with the messages of C Lua. Start
 * with {@code Parser}, which uses {@code Lexer} and {@code ExpressionParser}. The tree consists of
 * {@code FunctionBody}, {@code Statement} and {@code Expression} nodes.
 */
package io.vedette.lua.syntax;
