/** Calls into the C library, for system calls that the JDK does not offer. */
package io.vedette.runtime.libc;
