/** Faults that a process meets because a drill asks for them. */
package io.vedette.node.subsystem.drill;
