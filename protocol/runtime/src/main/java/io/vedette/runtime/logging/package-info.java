/** The log that people read, which is not the replication log. */
package io.vedette.runtime.logging;
