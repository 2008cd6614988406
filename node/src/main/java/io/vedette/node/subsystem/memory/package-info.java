/** {@code maxmemory}, what goes when it is reached, and what MEMORY and INFO say of memory. */
package io.vedette.node.subsystem.memory;
