/** The file that {@code aclfile} names. */
package io.vedette.auth.file;
