/**
 * Rules that need the classes of all modules, or what is made of them: layering, locale, manual.
 */
package io.vedette.tests.architecture;
