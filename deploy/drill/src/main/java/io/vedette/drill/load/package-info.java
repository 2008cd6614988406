/**
 * Clients under a drill. Writers note every write in a {@code WriteLog} before it is sent and its
 * fate after; readers and writers of registers keep a history that is checked for order.
 */
package io.vedette.drill.load;
