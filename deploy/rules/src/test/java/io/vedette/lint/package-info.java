/**
 * Lint rules for the Java sources of all modules, checked before any module is compiled: {@link
 * io.vedette.lint.FormatTest}, {@link io.vedette.lint.StyleTest} and {@link
 * io.vedette.lint.ImportTest}.
 */
package io.vedette.lint;
