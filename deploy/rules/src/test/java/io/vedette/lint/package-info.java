/** Rules for the sources of all modules, which hold before any of them is compiled. */
package io.vedette.lint;
