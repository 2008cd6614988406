/** Texts that other programs read. */
package io.vedette.runtime.json;
