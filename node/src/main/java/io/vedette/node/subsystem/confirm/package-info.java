/** Writes that are confirmed without a word of the application: {@code confirm-writes}. */
package io.vedette.node.subsystem.confirm;
